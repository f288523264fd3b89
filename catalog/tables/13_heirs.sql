-- Records which journal has retired each actor (`journal::Held::heirs`). Most shops have retired none, and skip the search.
insert into fact (name, value)
select 'heirs', json_group_object(retired_actor, json(heirs))
from (
    select json_extract(body, '$.actor') as retired_actor, json_group_array(distinct actor) as heirs
    from journal
    where exists (select 1 from retired) and body like '{"op":"retire",%'
    group by retired_actor
);
