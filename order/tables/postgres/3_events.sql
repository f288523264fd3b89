-- Tasks, documents and events of orders. The SQLite migrations describe the columns.

alter table customer add column for_invoice boolean not null default false;

create table task (
    order_id text collate "C" not null,
    queue    text collate "C" not null,
    body     text collate "C" not null,
    due_ms   bigint not null,
    primary key (order_id, queue)
);
create index task_by_queue on task (queue, due_ms, order_id);

create table document (
    series text collate "C" not null,
    serial bigint not null,
    primary key (series, serial)
);

create table event_day (
    day      bigint not null,
    order_id text collate "C" not null,
    primary key (day, order_id)
);
