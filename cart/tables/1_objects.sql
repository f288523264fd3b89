-- The objects of this replica. `body` is the state in the format of the crate `crdt`; replicas compare the `digest`.
create table object (
    key text primary key,
    bucket integer not null,
    body text not null,
    digest blob not null
) strict, without rowid;
create index object_by_bucket on object (bucket);

-- An index of carts by the categories of their books. It is derived from the objects, and written in the same transactions.
create table category (
    category text not null,
    key text not null,
    primary key (category, key)
) strict, without rowid;
create index category_by_key on category (key);
