-- What Orleans' ADO.NET providers need for the membership and the reminders of one cluster. It follows postgres.sql. Unlike Orleans' own
-- script, it indexes the hashes of the reminders, so that a silo reads its ranges without a scan of the table.
create table reminders (
    ServiceId text, GrainId text, ReminderName text, StartTime timestamptz not null, Period bigint not null, GrainHash integer not null,
    Version integer not null default 0,
    primary key (ServiceId, GrainId, ReminderName)
);
create index reminders_by_hash on reminders (GrainHash);

create table membership (Version integer not null);
insert into membership values (0);
create table silos (
    Address text, Port integer, Generation integer, SiloName text, HostName text, Status integer, ProxyPort integer, SuspectTimes text,
    StartTime timestamptz, IAmAliveTime timestamptz,
    primary key (Address, Port, Generation)
);

insert into OrleansQuery
with parts (reminders, silo, next_version) as (
    values (
        'select GrainId, ReminderName, StartTime, Period, Version from reminders where ServiceId = @ServiceId and ',
        '(Address, Port, Generation) = (@Address, @Port, @Generation)',
        'with won as (update membership set Version = Version + 1 where Version = @Version returning 1), '
    )
)
select queries.* from parts, lateral (
    values
        ('UpsertReminderRowKey',
            'insert into reminders values (@ServiceId, @GrainId, @ReminderName, @StartTime, @Period, @GrainHash)
            on conflict (ServiceId, GrainId, ReminderName)
                do update set StartTime = @StartTime, Period = @Period, Version = reminders.Version + 1
            returning Version'),
        ('ReadReminderRowsKey', reminders || 'GrainId = @GrainId'),
        ('ReadReminderRowKey', reminders || 'GrainId = @GrainId and ReminderName = @ReminderName'),
        ('ReadRangeRows1Key', reminders || 'GrainHash > @BeginHash and GrainHash <= @EndHash'),
        ('ReadRangeRows2Key', reminders || '(GrainHash > @BeginHash or GrainHash <= @EndHash)'),
        ('DeleteReminderRowKey',
            'with gone as (
                delete from reminders
                where (ServiceId, GrainId, ReminderName, Version) = (@ServiceId, @GrainId, @ReminderName, @Version) returning 1
            ) select count(*) from gone'),
        ('DeleteReminderRowsKey', 'delete from reminders where ServiceId = @ServiceId'),
        ('InsertMembershipVersionKey', 'select false'),
        ('MembershipReadAllKey', 'select * from membership left join silos on true'),
        ('MembershipReadRowKey', 'select * from membership left join silos on ' || silo),
        ('InsertMembershipKey',
            next_version || 'added as (
                insert into silos
                select @Address, @Port, @Generation, @SiloName, @HostName, @Status, @ProxyPort, null, @StartTime, @IAmAliveTime from won
                on conflict do nothing returning 1
            ) select count(*) from added'),
        ('UpdateMembershipKey',
            next_version || 'changed as (
                update silos set Status = @Status, SuspectTimes = @SuspectTimes, IAmAliveTime = @IAmAliveTime from won
                where ' || silo || ' returning 1
            ) select count(*) from changed'),
        ('UpdateIAmAlivetimeKey', 'update silos set IAmAliveTime = @IAmAliveTime where ' || silo),
        ('GatewaysQueryKey', 'select Address, ProxyPort, Generation from silos where Status = @Status and ProxyPort > 0'),
        ('CleanupDefunctSiloEntriesKey', 'delete from silos where Status <> 3 and IAmAliveTime < @IAmAliveTime'),
        ('CleanupDefunctSiloEntryKey', 'delete from silos where Status = 6 and ' || silo),
        ('DeleteMembershipTableEntriesKey', 'delete from silos')
) queries;
