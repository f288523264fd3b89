-- The layout status: the layouts that this replica knows, and the latest version for which its data is complete (`whole`). One
-- row, or none while the replica knows no layout.
create table standing (
    one integer primary key check (one = 1),
    layouts text not null,
    whole integer not null
) strict;
