-- What the desk lists, counts and searches. The SQLite migrations describe the columns.

alter table orders add column listing text;
create index orders_unlisted on orders (id) where listing is null;

create table list_row (
    list       text collate "C" not null,
    since_ms   bigint not null,
    number     bigint not null,
    order_id   text collate "C" not null,
    created_ms bigint not null,
    kind       bigint not null,
    primary key (list, since_ms, number, order_id)
);

-- Most batches change the same few rows.
create table tally (
    name   text collate "C" not null,
    slot   bigint not null,
    part   bigint not null,
    amount bigint not null,
    primary key (name, slot, part)
) with (fillfactor = 50);

create table title_word (
    word text collate "C" not null,
    item bigint not null,
    primary key (word, item)
);

create table customer_term (
    term       bigint not null,
    created_ms bigint not null,
    number     bigint not null,
    primary key (term, created_ms, number)
);
alter table customer add column is_searched boolean not null default false;
alter table customer add column terms bytea;
create index customer_unindexed on customer (kept_ms) where is_searched = true and terms is null and sealed is not null;

delete from task where queue in ('withdrawal', 'refund', 'payment', 'advance-payment', 'refused-mail', 'waiting-mail',
    'document-awaits-settings', 'document-awaits-customer', 'missing-font');
