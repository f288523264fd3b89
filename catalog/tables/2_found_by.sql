-- Lookup keys of books other than id, topic and words: one row per book with a title, derived from the journals. They are not
-- columns of `item`, because sales update that table and never change these keys.
create table found_by (
    item   integer primary key,
    isbn   text not null,     -- 13 digits; empty if the book has none
    author text not null      -- the first author; empty if unknown
);
create index found_by_isbn on found_by (isbn, item) where isbn <> '';
create index found_by_author on found_by (author, item) where author <> '';

-- Adds the existing books. None of them has an ISBN.
insert into found_by (item, isbn, author)
    select id, '', trim(substr(authors, 1, instr(authors || ';', ';') - 1))
    from (select id, json_extract(state, '$.authors.v') as authors from item where words <> '');
