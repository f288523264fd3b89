-- The time at which a cart became empty, in Unix milliseconds; null if it is not empty. A cart that has been empty for long is
-- deleted when every replica agrees.
alter table object add column empty_since integer;
create index object_by_emptiness on object (empty_since) where empty_since is not null;
