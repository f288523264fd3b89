-- What the desk lists, counts and searches. All of it follows from the orders and their customers.

-- JSON: what the order contributes to the tables below. It is null until a replica has listed the order.
alter table orders add column listing text;
create index orders_unlisted on orders (id) where listing is null;

-- The orders of each list: the tabs and to-dos of the desk, and a list for each book and each document.
create table list_row (
    list       text not null,
    since_ms   integer not null,
    number     integer not null,
    order_id   text not null,
    created_ms integer not null,
    kind       integer not null,  -- one bit for the handover and the payment
    primary key (list, since_ms, number, order_id)
) without rowid;

-- The sizes of the lists, and the sums of sales.
create table tally (
    name   text not null,
    slot   integer not null,  -- the quarter of an hour of the sales, counted from 1970; -1 for all times
    part   integer not null,  -- the kind of the orders, or the book
    amount integer not null,
    primary key (name, slot, part)
) without rowid;

-- The words of the titles under which books were sold, and their ISBNs.
create table title_word (
    word text not null,
    item integer not null,
    primary key (word, item)
) without rowid;

-- The search terms of customers: keyed hashes that frontends compute. They are in no journal, so they can be erased.
create table customer_term (
    term       integer not null,
    created_ms integer not null,
    number     integer not null,
    primary key (term, created_ms, number)
) without rowid;
alter table customer add column is_searched integer not null default false;  -- the valid data of an order, and not erased
alter table customer add column terms blob;                                  -- 8 bytes for each; null until they are computed
create index customer_unindexed on customer (kept_ms) where is_searched = true and terms is null and sealed is not null;

-- To-dos are lists now.
delete from task where queue in ('withdrawal', 'refund', 'payment', 'advance-payment', 'refused-mail', 'waiting-mail',
    'document-awaits-settings', 'document-awaits-customer', 'missing-font');
