-- The application's own tables, in the ledger's database, so that one transaction can write to both.

create schema app;

-- The only table with people's names. The ledger knows a user by their id.
create table app.users (
  id uuid primary key,
  name text not null
);

-- `entry` is an entry's id, which survives edits. `number` is the log number of the write that saved the note.
create table app.notes (
  entry uuid primary key,
  number bigint not null,
  author uuid not null references app.users on delete cascade,
  note text not null
);

create table app.notifications (
  position bigint generated always as identity,
  user_id uuid not null references app.users on delete cascade,
  event uuid not null,
  type text not null,
  group_id uuid not null,
  entry uuid not null,
  primary key (user_id, event)
);
