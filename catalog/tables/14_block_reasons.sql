-- Gives each blocked card a reason: "unpaid" if the shop itself has blocked it, and "lost" if staff have.
update balance set state = json_set(state, '$.block_reason', case when exists (
    select 1 from balance_entry join journal using (actor, seq)
    where balance_entry.balance = balance.id
        and body like '%"change":"block","revision":' || (state ->> 'block_revision') || ',%"by":""%'
) then 'unpaid' else 'lost' end)
where state like '%"is_blocked":true%' and state not like '%"block_reason":%';
