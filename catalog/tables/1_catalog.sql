-- The state derived from the catalog journals. Everything here can be rebuilt from `journal`; `catalog check` compares them.

create table item (
    id    integer primary key,
    topic text not null,      -- empty while only the book's units are known
    words text not null,      -- title and authors in lower case, for searches
    state text not null       -- JSON, as it is sent to other processes: fields with their stamps, and each actor's part
);
create index item_by_topic on item (topic, id);

-- The units that each actor owns: one row per actor and book.
create table stock (
    item   integer not null,
    actor  text not null,
    seq    integer not null,  -- the actor's last entry that changed the book's visible state
    minted integer not null,
    burned integer not null,
    sold   integer not null,
    got    integer not null,
    gave   integer not null,
    primary key (item, actor)
) without rowid;

-- The running total of the units of a book that one actor has transferred to another.
create table give (
    item  integer not null,
    giver text not null,
    taker text not null,
    cum   integer not null,
    primary key (item, giver, taker)
) without rowid;

-- The journal positions of each order's sales. The sale itself is the body of that entry.
create table sale (
    actor    text not null,
    seq      integer not null,
    order_id text not null,
    live     integer not null,
    primary key (actor, seq)
) without rowid;
create index sale_by_order on sale (order_id);

-- Stock adjustments by reference, so that a repeated request changes nothing.
create table reference (
    name  text primary key,
    item  integer not null,
    delta integer not null
) without rowid;

-- The replica of each actor.
create table incarnation (
    actor   text primary key,
    replica text not null
) without rowid;

-- One row: the highest order number seen.
create table number (
    only_one integer primary key check (only_one = 1),
    highest  integer not null
);
