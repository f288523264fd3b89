-- Notes each customer that is stored, for the off-site copy.
create trigger customer_is_added after insert on customer when new.sealed is not null begin
    insert into row_change (key) values (new.id);
end;
create trigger customer_is_changed after update of sealed on customer when new.sealed is not null begin
    insert into row_change (key) values (new.id);
end;
