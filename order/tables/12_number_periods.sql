-- A period of search terms is now a range of order numbers, so it has about a thousand customers, however busy the shop is.
create table period_term (
    period     integer not null,  -- number in units of 16,384
    term       integer not null,
    created_ms integer not null,
    number     integer not null,
    primary key (period, term, created_ms, number)
) without rowid;
insert into period_term select number / 16384, term, created_ms, number from customer_term order by 1, 2, 3, 4;
drop table customer_term;
alter table period_term rename to customer_term;
