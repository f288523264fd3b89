-- The data of customers, such as names and addresses, encrypted by the frontends. It is in no journal, so it can be erased.
create table customer (
    id        text not null primary key,  -- random; the terms of the order name it
    order_id  text,                       -- null until the order is known here
    sealed    blob,                       -- null if it is missing or erased
    is_erased integer not null,
    kept_ms   integer not null
);
create index customer_of_order on customer (order_id) where order_id is not null;
create index customer_missing on customer (id) where sealed is null and is_erased = false;
create index customer_without_order on customer (kept_ms) where order_id is null;
