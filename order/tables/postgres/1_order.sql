-- The tables of the order replicas. The SQLite migrations describe the columns.

create table orders (
    id         text collate "C" primary key,
    number     bigint not null,
    body       text not null,
    placed     text not null,
    sales      text not null,
    buyer      text collate "C",
    created_ms bigint not null,
    fulfilment text collate "C" not null
);
create index orders_of_buyer on orders (buyer, created_ms, id) where buyer is not null;
create index orders_by_moment on orders (created_ms, id);
create index orders_by_fulfilment on orders (fulfilment, created_ms, id);

create table number (
    number   bigint not null,
    order_id text collate "C" not null,
    primary key (number, order_id)
);

create table sale (
    actor    text collate "C" not null,
    seq      bigint not null,
    order_id text collate "C" not null,
    primary key (actor, seq, order_id)
);

create table compared (
    actor text collate "C" primary key,
    seq   bigint not null
);
