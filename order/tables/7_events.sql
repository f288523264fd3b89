-- The address on an invoice outlives the other data of its customer.
alter table customer add column for_invoice integer not null default false;

-- The open work of orders: the outbox, and the to-do lists of the desk. It is derived from the orders.
create table task (
    order_id text not null,
    queue    text not null,
    body     text not null,     -- the task or to-do as JSON
    due_ms   integer not null,
    primary key (order_id, queue)
) without rowid;
create index task_by_queue on task (queue, due_ms, order_id);

-- The used numbers of invoices and credit notes.
create table document (
    series text not null,
    serial integer not null,
    primary key (series, serial)
) without rowid;

-- The days on which an order had events. Reports find payments and documents of older orders by it.
create table event_day (
    day      integer not null,
    order_id text not null,
    primary key (day, order_id)
) without rowid;
