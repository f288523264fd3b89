-- The history of changes: an index of the journal entries that have a cause, by book and time. The change itself is the body of
-- that entry. Derived from the journals.
create table change (
    item   integer not null,  -- -1 if the change is not about a book
    at_ms  integer not null,
    actor  text not null,
    seq    integer not null,
    listed integer not null,  -- whether it appears in the list of all changes
    primary key (item, at_ms, actor, seq)
) without rowid;
create index change_listed on change (at_ms, actor, seq) where listed;
