-- The step after a change of the rules for lists, sums or search terms. Replicas list all orders again while they serve.
update orders set listing = null;
delete from list_row;
delete from tally;
delete from customer_term;
update customer set is_searched = false, terms = null where is_searched = true;
