-- Keys are random, so a table that is sorted by key changes another page with every write, and a page has room for few objects.
-- Now a new object is appended, and its next writes change the last pages, which the other writes of a batch change too.
-- Dropping the old table drops its triggers, so this step ends with `4_object_changes.sql` again.
create table appended_object (
    key text not null unique,
    bucket integer not null,
    body text not null,
    digest blob not null,
    empty_since integer
) strict;
insert into appended_object select key, bucket, body, digest, empty_since from object;
drop table object;
alter table appended_object rename to object;
create index object_by_bucket on object (bucket);
create index object_by_emptiness on object (empty_since) where empty_since is not null;
