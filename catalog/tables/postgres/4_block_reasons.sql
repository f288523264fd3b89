-- As in ../14_block_reasons.sql.
update balance set state = (state::jsonb || jsonb_build_object('block_reason', case when exists (
    select 1 from balance_entry join journal using (actor, seq)
    where balance_entry.balance = balance.id
        and body like '%"change":"block","revision":' || (state::jsonb ->> 'block_revision') || ',%"by":""%'
) then 'unpaid' else 'lost' end))::text
where state like '%"is_blocked":true%' and state not like '%"block_reason":%';
