-- The number of titles in each topic, for the home page. Triggers update it when a book is added or changes its topic, because
-- counting a million titles takes too long for a page request. Books are never deleted.
create table topic (
    name   text primary key,
    titles integer not null
) without rowid;
insert into topic select topic, count(*) from item where topic <> '' group by topic;

create trigger title_comes after insert on item when new.topic <> '' begin
    insert into topic values (new.topic, 1) on conflict do update set titles = titles + 1;
end;

create trigger title_moves after update of topic on item when new.topic <> old.topic begin
    update topic set titles = titles - 1 where name = old.topic;
    delete from topic where name = old.topic and titles = 0;
    insert into topic select new.topic, 1 where new.topic <> '' on conflict do update set titles = titles + 1;
end;
