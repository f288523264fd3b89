-- Notes each cover that is stored, for the off-site copy.
create function note_cover() returns trigger language plpgsql as $$
begin
    perform note_row_change(new.hash);
    return null;
end $$;
create trigger cover_is_stored after insert or update of bytes on cover for each row when (new.bytes is not null)
    execute function note_cover();
