-- The search terms by period. The SQLite migration describes the column.

alter table customer_term add column period bigint;
update customer_term set period = created_ms / 2592000000;
alter table customer_term drop constraint customer_term_pkey, add primary key (period, term, created_ms, number);
