-- The lists in `list_row` find the orders in each state.
drop index orders_by_fulfilment;
alter table orders drop column fulfilment;
