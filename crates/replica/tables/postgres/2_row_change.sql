-- The SQLite migration describes this table. Batches are written one at a time, so the numbers are committed in their order.
create table row_change (
    seq bigint generated always as identity primary key,
    key text not null
);
insert into row_change (key) values ('');

create function note_row_change(changed_key text) returns void language plpgsql as $$
declare
    last bigint;
begin
    insert into row_change (key) values (changed_key) returning seq into last;
    if last % 1000 = 0 then
        delete from row_change where seq <= last - 200000;
    end if;
end $$;
