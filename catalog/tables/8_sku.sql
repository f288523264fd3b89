-- The shop's own number of a book, by which imports find used books.
alter table found_by add column sku text not null default '';  -- empty if the book has none
create index found_by_sku on found_by (sku, item) where sku <> '';
