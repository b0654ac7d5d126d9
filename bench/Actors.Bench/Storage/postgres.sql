-- What Orleans' ADO.NET provider needs to read and write states. Its packages have no scripts. The work is that of Orleans' own: a row has
-- all parts of the key and the time of its write, the only index is on the two hashes, and a write is one call of a PL/pgSQL function.
create table states (
    id_hash integer not null,
    type_hash integer not null,
    id_high bigint not null,
    id_low bigint not null,
    id_text text,
    type text not null,
    service text not null,
    version integer not null,
    written timestamp not null,
    payload bytea
);
create index states_by_hash on states (id_hash, type_hash);

-- Returns the new version, or null after a conflict.
create function write_state(
    id_hash integer, type_hash integer, id_high bigint, id_low bigint, id_text text, type text, service text, version integer, payload bytea
) returns integer language plpgsql as $$
begin
    if $8 is null then
        insert into states
        select $1, $2, $3, $4, $5, $6, $7, 1, localtimestamp, $9
        where not exists (
            select from states s
            where (s.id_hash, s.type_hash, s.id_high, s.id_low, s.type, s.service) = ($1, $2, $3, $4, $6, $7)
                and s.id_text is not distinct from $5
        );
    else
        update states s set version = $8 + 1, written = localtimestamp, payload = $9
        where (s.id_hash, s.type_hash, s.id_high, s.id_low, s.type, s.service, s.version) = ($1, $2, $3, $4, $6, $7, $8)
            and s.id_text is not distinct from $5;
    end if;
    return case when found then coalesce($8, 0) + 1 end;
end
$$;

-- The provider fixes the names of this table, of the keys, of the parameters and of the results.
create table OrleansQuery (QueryKey, QueryText) as
values
    ('WriteToStorageKey',
        'select write_state(@GrainIdHash, @GrainTypeHash, @GrainIdN0, @GrainIdN1, @GrainIdExtensionString, @GrainTypeString, @ServiceId,
            @GrainStateVersion, @PayloadBinary) as NewGrainStateVersion'),
    ('ReadFromStorageKey',
        'select payload as PayloadBinary, version from states
        where (id_hash, type_hash, id_high, id_low, type, service)
                = (@GrainIdHash, @GrainTypeHash, @GrainIdN0, @GrainIdN1, @GrainTypeString, @ServiceId)
            and id_text is not distinct from @GrainIdExtensionString'),
    ('ClearStorageKey',
        'select write_state(@GrainIdHash, @GrainTypeHash, @GrainIdN0, @GrainIdN1, @GrainIdExtensionString, @GrainTypeString, @ServiceId,
            @GrainStateVersion, null)');
