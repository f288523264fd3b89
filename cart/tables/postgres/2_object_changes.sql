-- Notes each object that is stored, for the off-site copy.
create function note_object() returns trigger language plpgsql as $$
begin
    perform note_row_change(new.key);
    return null;
end $$;
create trigger object_is_stored after insert or update of body on object for each row
    execute function note_object();
