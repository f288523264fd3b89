-- Uploaded covers, by the hash of their bytes. The hashes are derived from the journals. The bytes are in no journal: a replica
-- fetches missing ones from its peers.
create table cover (
    hash  text primary key,   -- BLAKE3, 64 digits
    bytes blob                -- null while the bytes are missing
);
create index cover_missing on cover (hash) where bytes is null;
