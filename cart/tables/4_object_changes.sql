-- Notes each object that is stored, for the off-site copy.
create trigger object_is_added after insert on object begin
    insert into row_change (key) values (new.key);
end;
create trigger object_is_changed after update of body on object begin
    insert into row_change (key) values (new.key);
end;
