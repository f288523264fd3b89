-- As in ../12_balance.sql.
create table balance (
    id        text collate "C" primary key,
    opened_ms bigint,
    ending    text collate "C" not null,
    overdrawn boolean not null,
    state     text not null
);
create index balance_by_time on balance (opened_ms, id) where opened_ms is not null;
create index balance_overdrawn on balance (id) where overdrawn;

create table balance_entry (
    balance text collate "C" not null,
    draw    text collate "C" not null,
    actor   text collate "C" not null,
    seq     bigint not null,
    primary key (balance, actor, seq)
);
create index balance_entry_by_draw on balance_entry (draw);
