-- Notes each cover that is stored, for the off-site copy.
create trigger cover_is_added after insert on cover when new.bytes is not null begin
    insert into row_change (key) values (new.hash);
end;
create trigger cover_is_changed after update of bytes on cover when new.bytes is not null begin
    insert into row_change (key) values (new.hash);
end;
