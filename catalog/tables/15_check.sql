-- The shop's losses, and how far staff have checked them (`domain::check::Check`). Derived from the journals.
create table shop_check (
    only_one integer primary key check (only_one = 1),
    state    text not null  -- JSON
);

-- The latest loss that has put a title in doubt, and the latest one after which it was confirmed. Derived from the journals.
create table doubt (
    item      bigint primary key,
    raised    bigint not null,
    confirmed bigint not null
);
