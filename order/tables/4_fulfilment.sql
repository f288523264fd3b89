-- The fulfilment state of each order. Operators list all orders, or those in one state, latest first. Both indexes sort by the
-- time of the sale, so that new rows go to their ends.
alter table orders add column fulfilment text not null default 'placed';
create index orders_by_moment on orders (created_ms, id);
create index orders_by_fulfilment on orders (fulfilment, created_ms, id);
