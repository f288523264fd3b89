-- Retired actors, with the last valid entry of their journals.
create table retired (
    actor text primary key,
    seq   integer not null,
    hash  text not null
) without rowid;
