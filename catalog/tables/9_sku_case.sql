-- Scanners and people type a shop's own numbers in either case.
create index found_by_lower_sku on found_by (lower(sku)) where sku <> '';
