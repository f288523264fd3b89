-- Allows several orders per number, which happens only if a forged sale reuses a number. Both orders then keep it, so that the
-- list of orders does not depend on which one a replica received first.
create table numbers (
    number   integer not null,
    order_id text not null,
    primary key (number, order_id)
) without rowid;
insert into numbers (number, order_id) select number, order_id from number;
drop table number;
alter table numbers rename to number;
