-- The address that a book had in the shop from which it was imported.
alter table found_by add column handle text not null default '';
create index found_by_handle on found_by (handle, item) where handle <> '';
