-- The keys of the last rows that were written outside the journals, from which the off-site copy finds what has changed. Triggers
-- of each tier fill it. It only grows at its end, which costs a commit one page; an index on the rows would cost more.
create table row_change (
    seq integer primary key,
    key text not null
);
-- So that a reader always has a place.
insert into row_change (key) values ('');
create trigger row_changes_expire after insert on row_change when new.seq % 1000 = 0 begin
    delete from row_change where seq <= new.seq - 200000;
end;
