-- The tables of the catalogs. The SQLite migrations describe the columns. Tables that many sales update have a low fillfactor:
-- a new row version then fits on the same page, and no index changes.

create table item (
    id    bigint primary key,
    topic text collate "C" not null,
    words text not null,
    state text not null
) with (fillfactor = 70);
create index item_by_topic on item (topic, id);

create table stock (
    item   bigint not null,
    actor  text collate "C" not null,
    seq    bigint not null,
    minted bigint not null,
    burned bigint not null,
    sold   bigint not null,
    got    bigint not null,
    gave   bigint not null,
    primary key (item, actor)
) with (fillfactor = 70);

create table give (
    item  bigint not null,
    giver text collate "C" not null,
    taker text collate "C" not null,
    cum   bigint not null,
    primary key (item, giver, taker)
);

create table sale (
    actor    text collate "C" not null,
    seq      bigint not null,
    order_id text collate "C" not null,
    live     boolean not null,
    primary key (actor, seq)
);
create index sale_by_order on sale (order_id);

create table reference (
    name  text collate "C" primary key,
    item  bigint not null,
    delta bigint not null
);

create table incarnation (
    actor   text collate "C" primary key,
    replica text not null
);

create table number (
    only_one bigint primary key check (only_one = 1),
    highest  bigint not null
) with (fillfactor = 50);

create table found_by (
    item bigint primary key,
    isbn text collate "C" not null,
    sku  text collate "C" not null
);
create index found_by_isbn on found_by (isbn, item) where isbn <> '';
create index found_by_sku on found_by (sku, item) where sku <> '';

create table advance (
    actor    text collate "C" not null,
    seq      bigint not null,
    order_id text collate "C" not null,
    primary key (actor, seq)
);
create index advance_by_order on advance (order_id);

create table cover (
    hash  text collate "C" primary key,
    bytes bytea
);
create index cover_missing on cover (hash) where bytes is null;

create table change (
    item   bigint not null,
    at_ms  bigint not null,
    actor  text collate "C" not null,
    seq    bigint not null,
    listed boolean not null,
    primary key (item, at_ms, actor, seq)
);
create index change_listed on change (at_ms, actor, seq) where listed;

create table topic (
    name   text collate "C" primary key,
    titles bigint not null
);

create function count_titles() returns trigger language plpgsql as $$
begin
    if tg_op = 'UPDATE' then
        update topic set titles = titles - 1 where name = old.topic;
        delete from topic where name = old.topic and titles = 0;
    end if;
    if new.topic <> '' then
        insert into topic values (new.topic, 1) on conflict (name) do update set titles = topic.titles + 1;
    end if;
    return null;
end $$;
create trigger title_comes after insert on item for each row execute function count_titles();
create trigger title_moves after update of topic on item for each row when (new.topic <> old.topic)
    execute function count_titles();
