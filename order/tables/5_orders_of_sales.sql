-- The order of each sale or fulfilment step of a catalog. A retirement asks for the orders of an actor's last sales. If two
-- processes wrote as one actor, two orders can refer to entries with the same number.
create table entry (
    actor    text not null,
    seq      integer not null,
    order_id text not null,
    primary key (actor, seq, order_id)
) without rowid;
insert into entry
    select value ->> '$[0].actor' as actor, value ->> '$[0].seq' as seq, orders.id from orders, json_each(sales)
    union select value ->> '$.at.actor', value ->> '$.at.seq', orders.id from orders, json_each(body, '$.advances')
    order by actor, seq;
drop table sale;
alter table entry rename to sale;
-- Compare all sales again: the comparison may have skipped a sale that a catalog had not read yet.
delete from compared;
