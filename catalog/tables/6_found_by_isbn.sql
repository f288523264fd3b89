-- The search index finds other books of an author. With a million authors, an index here costs one more page write per new
-- book, which is more than half of an import's disk writes.
drop index found_by_author;
alter table found_by drop column author;
