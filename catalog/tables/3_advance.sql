-- The journal positions of each order's fulfilment steps. The step itself is the body of that entry.
create table advance (
    actor    text not null,
    seq      integer not null,
    order_id text not null,
    primary key (actor, seq)
) without rowid;
create index advance_by_order on advance (order_id);
