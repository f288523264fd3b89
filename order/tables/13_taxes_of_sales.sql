-- Changes no table. From this version of the tables on, a stored order has all its tax rates in `sold_taxes`.
select 1 where false;
