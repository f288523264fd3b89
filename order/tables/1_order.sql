-- The state derived from the order journals. An order is a function of its sales, so replicas that know the same sales have the
-- same rows. Order ids are random, so each index on them costs one more page write per order. Therefore there is only one such
-- index, and all data that is looked up by id is in one row.

create table orders (
    id     text not null unique,  -- UUID
    number integer not null,      -- the number that the buyer received
    body   text not null,         -- JSON: the order, as it is sent to other processes
    placed text not null,         -- JSON: the order journal entries that contain it; a replica with one of them has the order
    sales  text not null          -- JSON: its sales at the catalogs, and whether each was confirmed to a customer
);

-- Every number under which an order was sold. An order has several only if disconnected replicas each sold it.
create table number (
    number   integer primary key,
    order_id text not null
);

-- The known sales of the catalogs, by their positions in the catalog journals.
create table sale (
    actor text not null,
    seq   integer not null,
    primary key (actor, seq)
) without rowid;

-- The entry of each catalog actor up to which its sales were compared with the orders here.
create table compared (
    actor text primary key,
    seq   integer not null
) without rowid;
