-- The time at which a cart became empty, in Unix milliseconds; for a guest's cart with books, the time at which it expires;
-- otherwise null. When that time is long past, the cart is deleted if every replica agrees.
alter table object add column empty_since integer;
create index object_by_emptiness on object (empty_since) where empty_since is not null;
