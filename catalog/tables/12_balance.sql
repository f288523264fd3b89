-- Gift cards and limited codes. Derived from the journals.
create table balance (
    id        text primary key,
    opened_ms integer,           -- null unless it is a gift card
    ending    text not null,     -- the last four characters of a card's code
    overdrawn integer not null,  -- whether a card that is not blocked has paid more than its value
    state     text not null      -- JSON
) without rowid;
create index balance_by_time on balance (opened_ms, id) where opened_ms is not null;
create index balance_overdrawn on balance (id) where overdrawn;

-- The journal entries of each balance. The change itself is the body of that entry.
create table balance_entry (
    balance text not null,
    draw    text not null,  -- empty if the entry is not about a draw
    actor   text not null,
    seq     integer not null,
    primary key (balance, actor, seq)
) without rowid;
create index balance_entry_by_draw on balance_entry (draw);
