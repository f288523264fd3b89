-- Notes each customer that is stored, for the off-site copy.
create function note_customer() returns trigger language plpgsql as $$
begin
    perform note_row_change(new.id);
    return null;
end $$;
create trigger customer_is_stored after insert or update of sealed on customer for each row when (new.sealed is not null)
    execute function note_customer();
