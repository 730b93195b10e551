import type { Group } from "@receipts/formats/ledger/events.ts";
import { labelSchema } from "@receipts/formats/ledger/events.ts";
import { inMessage } from "@receipts/formats/text/message-text.ts";
import { failed } from "../api/result.ts";
import { declareGroups } from "../delivery/apply.ts";
import { done } from "../outcome.ts";
import { amountText } from "../report/words.ts";
import type { Database, Session } from "../store/database.ts";
import { textOf, wholeOf } from "../store/row.ts";
import { within } from "../store/within.ts";
import type {
  AddPeopleInput,
  LeaveInput,
  RenameInput,
  Result,
  WriteOptions,
  WriteResult,
} from "../types.ts";
import { findName, isSameName, joined, type Named } from "./find-name.ts";
import { findGroup, type KnownGroup, sameGroup } from "./groups.ts";
import { writeAddition, writeMembership } from "./membership.ts";
import { commas } from "./name-list.ts";
import { previewing, type Summary } from "./preview.ts";
import { readDay } from "./read-day.ts";
import { lockedContext } from "./record-entry.ts";
import { renameMember, setGroupName } from "./rename.ts";
import { idsFrom } from "./seeded-ids.ts";

/** Creates a group, or adds people to the group of that name. Existing members stay. */
export function addPeople(
  database: Database,
  { group, members }: AddPeopleInput,
  writing: WriteOptions,
): Promise<Result<WriteResult>> {
  return previewing(database, "append", writing, async (session) => {
    const name = readName(group);
    if (!name.ok) return name;
    const newId = idsFrom(writing.seed);
    const known = await sameGroup(session, name.value);
    if (!known.ok) return known;
    const there = known.value ?? { id: await newId("group"), name: name.value, members: [] };
    const named = readMembers(members);
    if (!named.ok) return named;
    const added = await Promise.all(
      named.value
        .filter((each) => !there.members.some((other) => isSameName(other.name, each)))
        .map(async (each) => ({ id: await newId(`member ${each}`), name: each })),
    );
    if (there.members.length + added.length === 0) {
      return failed("nobody", "no members specified: a group needs at least one");
    }
    const isNew = known.value === undefined;
    await session.query("select lock_group($1::uuid)", [there.id]);
    await declare(session, { ...there, members: added }, { isNew, at: writing.at });
    const back = there.members.filter(
      (each) => each.left !== undefined && named.value.some((name) => isSameName(name, each.name)),
    );
    for (const { id: member } of back) {
      await writeMembership(session, { group: there.id, member, at: writing.at }, null);
    }
    return done(told(there.name, joiningWords(there, { added, back, isNew })));
  });
}

/** Stores new members. Additions to an existing group are recorded, so that `undo` can reverse them. */
async function declare(
  session: Session,
  group: Group,
  { isNew, at }: { readonly isNew: boolean; readonly at: string },
): Promise<void> {
  const outcome = await declareGroups(within(session), [group]);
  if (!outcome.ok) throw new Error(`${outcome.problem.code} of a new member`);
  for (const { id: member } of isNew ? [] : group.members) {
    await writeAddition(session, { group: group.id, member, at });
  }
}

function joiningWords(
  { name, members }: KnownGroup,
  news: {
    readonly added: readonly Named[];
    readonly back: readonly Named[];
    readonly isNew: boolean;
  },
): string {
  const [added, back, all] = [news.added, news.back, members].map((people) =>
    joined(people.map((each) => each.name)),
  );
  if (news.isNew) return `Created group ${name}: ${added}.`;
  const lines = [
    ...(news.added.length > 0 ? [`Added to ${name}: ${added}.`] : []),
    ...(news.back.length > 0 ? [`Rejoined ${name}: ${back}.`] : []),
  ];
  return lines.length > 0 ? lines.join("\n") : `${name} already has these members: ${all}.`;
}

function told(group: string, text: string): Summary {
  return { group, text, entries: [], warnings: [] };
}

/** Validates names, splitting them at commas. */
function readMembers(typed: readonly string[]): Result<readonly string[]> {
  const names: string[] = [];
  for (const each of typed.flatMap((text) => text.split(commas))) {
    const name = readName(each);
    if (!name.ok) return name;
    if (names.some((other) => isSameName(other, name.value))) {
      return failed(
        "named_twice",
        `${name.value} is named twice: use a different name for each member`,
      );
    }
    names.push(name.value);
  }
  return done(names);
}

/** Lets a member leave who neither owes nor is owed anything. New expenses are not shared with them. */
export function leave(
  database: Database,
  { group: typed, member, date }: LeaveInput,
  writing: WriteOptions,
): Promise<Result<WriteResult>> {
  return previewing(database, "append", writing, async (session, guessing) => {
    const group = await findGroup(session, typed, guessing);
    if (!group.ok) return group;
    const { id, name, members: among } = group.value;
    await session.query("select lock_group($1::uuid)", [id]);
    const who = findName(member, { among, within: name, guessing });
    if (!who.ok) return who;
    const { value: one } = who;
    if (one.left !== undefined)
      return failed("left", `${one.name} already left ${name} on ${one.left}`);
    const day = readDay(date, { today: writing.at.slice(0, 10) });
    if (!day.ok) return day;
    const open = await openWith(session, id, one);
    if (open !== undefined) return failed("not_even", open, one.name);
    await writeMembership(
      session,
      { group: id, member: one.id, at: writing.at },
      { date: day.value },
    );
    return done(told(name, `${one.name} left ${name} on ${day.value}.`));
  });
}

/** Describes what keeps a member from leaving, if anything. */
async function openWith(session: Session, group: string, one: Named): Promise<string | undefined> {
  const [waiting] = await session.query(undeliveredQuery, [group]);
  if (waiting !== undefined) {
    return "the group has undelivered events: run `evenly relay` first";
  }
  const rows = await session.query(
    `select currency, amount_minor as minor from balances
     where group_id = $1::uuid and member_id = $2::uuid and amount_minor <> 0
     order by currency`,
    [group, one.id],
  );
  if (rows.length === 0) return undefined;
  const owed = rows.map((row) => amountText(wholeOf(row, "minor"), textOf(row, "currency")));
  return `${one.name} has a balance of ${joined(owed)}: settle it before leaving`;
}

const undeliveredQuery = `
  select from outbox as o
  where o.group_id = $1::uuid
    and (o.epoch, o.inserted_xid, o.event_id) > (
      select epoch, inserted_xid, event_id from relay_checkpoints where consumer = 'ledger'
      union all
      select 0, '0'::xid8, '00000000-0000-0000-0000-000000000000'::uuid
      order by 1 desc, 2 desc, 3 desc
      limit 1
    )
    and not exists (select from deliveries as d where d.event_id = o.event_id)
  limit 1`;

/** Renames a group, or a member if one is given. Runs as the owner, since the application may not update names. */
export function rename(
  database: Database,
  { group: typed, member, to }: RenameInput,
  writing: WriteOptions,
): Promise<Result<WriteResult>> {
  return previewing(database, "owner", writing, async (session, guessing) => {
    const name = readName(to);
    if (!name.ok) return name;
    const group = await findGroup(session, typed, guessing);
    if (!group.ok) return group;
    const context = await lockedContext(session, group.value, { writing, guessing });
    const { name: called } = group.value;
    if (member === undefined) {
      const renamed = await setGroupName(context, name.value);
      return renamed.ok ? done(told(name.value, `Renamed ${called} to ${name.value}.`)) : renamed;
    }
    const one = context.find(member);
    if (!one.ok) return one;
    const renamed = await renameMember(context, one.value, name.value);
    if (!renamed.ok) return renamed;
    return done(told(called, `Renamed ${one.value.name} to ${name.value} in ${called}.`));
  });
}

function readName(typed: string): Result<string> {
  const read = labelSchema.safeParse(typed.trim().normalize());
  if (read.success) return done(read.data);
  return failed(
    "name",
    `${inMessage(typed)} is not a valid name: use one line of 1 to 200 characters`,
    typed,
  );
}
