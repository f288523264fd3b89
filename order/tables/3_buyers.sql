-- Lists orders by buyer. Buyer ids are random, so the index costs one more page write per order. It omits orders without a
-- buyer, which are never listed this way. The values have their own columns, because extracting both from `body` would cost 5
-- microseconds per order.
alter table orders add column buyer text;          -- null if the order has no buyer
alter table orders add column created_ms integer;
update orders set buyer = nullif(body ->> '$.buyer', ''), created_ms = body ->> '$.created_ms';
create index orders_of_buyer on orders (buyer, created_ms, id) where buyer is not null;
