-- The data of customers. The SQLite migrations describe the columns.

create table customer (
    id        text collate "C" primary key,
    order_id  text collate "C",
    sealed    bytea,
    is_erased boolean not null,
    kept_ms   bigint not null
);
create index customer_of_order on customer (order_id) where order_id is not null;
create index customer_missing on customer (id) where sealed is null and is_erased = false;
create index customer_without_order on customer (kept_ms) where order_id is null;
