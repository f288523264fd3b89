-- Terms are random, so each new one changes another page. Sorted by period first, they change only pages of the current period.
create table period_term (
    period     integer not null,  -- created_ms in units of 30 days
    term       integer not null,
    created_ms integer not null,
    number     integer not null,
    primary key (period, term, created_ms, number)
) without rowid;
insert into period_term select created_ms / 2592000000, term, created_ms, number from customer_term order by 1, 2, 3, 4;
drop table customer_term;
alter table period_term rename to customer_term;
