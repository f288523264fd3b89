-- The tables of the cart replicas. The SQLite migrations describe the columns.

create table object (
    key         text collate "C" primary key,
    bucket      bigint not null,
    body        text not null,
    digest      bytea not null,
    empty_since bigint
);
create index object_by_bucket on object (bucket);
create index object_by_emptiness on object (empty_since) where empty_since is not null;

create table category (
    category text collate "C" not null,
    key      text collate "C" not null,
    primary key (category, key)
);
create index category_by_key on category (key);

-- One row, which each batch locks.
create table writer (
    only_one bigint primary key check (only_one = 1)
);
insert into writer values (1);
