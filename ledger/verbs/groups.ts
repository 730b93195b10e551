import { failed } from "../api/result.ts";
import { done } from "../outcome.ts";
import type { Session } from "../store/database.ts";
import { textOf } from "../store/row.ts";
import type { Result } from "../types.ts";
import { findName, type Guessing, joined, type Named } from "./find-name.ts";
import { readAbsent } from "./membership.ts";

/** People who share expenses, in the order of their names. */
export type KnownGroup = Named & { readonly members: readonly Member[] };

export type Member = Named & {
  /** The date on which the member left. */
  readonly left?: string | undefined;
  /** Whether they left because `undo` reversed their addition. */
  readonly isRemoved: boolean;
};

/** Returns the members who have not left or, given a date, who left after it. */
export function presentIn({ members }: KnownGroup, date?: string): readonly Member[] {
  return members.filter(
    ({ left, isRemoved }) =>
      left === undefined || (date !== undefined && date < left && !isRemoved),
  );
}

/**
 * Finds a group by its name or id; without one, the only group there is. A name that is written in full is
 * looked up, so that a ledger of many groups is not read for it.
 */
export async function findGroup(
  session: Session,
  typed: string | undefined,
  guessing?: Guessing,
): Promise<Result<KnownGroup>> {
  const exact = typed === undefined ? [] : await namedExactly(session, typed.trim());
  const among = exact.length > 0 ? exact : await allGroups(session);
  const found =
    typed === undefined
      ? onlyOne(among)
      : findName(typed, { among, within: "this ledger", guessing });
  if (!found.ok) return found;
  return done({ ...found.value, members: await membersOf(session, found.value.id) });
}

function onlyOne(among: readonly Named[]): Result<Named> {
  const [one, ...others] = among;
  if (one === undefined) {
    return failed("no_group", "no groups yet: `evenly group add Trip Asha Jonas` creates one");
  }
  if (others.length === 0) return done(one);
  const names =
    among.length > 12 ? `${among.length} groups` : joined(among.map(({ name }) => name));
  return failed(
    "which_group",
    `no group specified, and the ledger has ${names}: select one with --group`,
  );
}

async function namedExactly(session: Session, typed: string): Promise<readonly Named[]> {
  const rows = await session.query(
    `select group_id::text as id, name from groups where group_id::text = $1 or name = $1
     order by group_id`,
    [typed],
  );
  return rows.map(named);
}

async function allGroups(session: Session): Promise<readonly Named[]> {
  const rows = await session.query(
    `select group_id::text as id, name from groups order by name collate "C", group_id`,
  );
  return rows.map(named);
}

/** Reads all members, including those who left. */
export async function membersOf(session: Session, group: string): Promise<readonly Member[]> {
  const rows = await session.query(
    `select member_id::text as id, name from members
     where group_id = $1::uuid order by name collate "C", member_id`,
    [group],
  );
  const members = rows.map(named);
  const absent = await readAbsent(
    session,
    group,
    members.map(({ id }) => id),
  );
  return members.map((member) => {
    const absence = absent.get(member.id);
    return { ...member, left: absence?.date, isRemoved: absence?.removed === true };
  });
}

/** Reads the currencies in which the group has ever had a balance. */
export async function currenciesOf(session: Session, group: string): Promise<readonly string[]> {
  const rows = await session.query(
    "select currency::text from balances where group_id = $1::uuid",
    [group],
  );
  return [...new Set(rows.map((row) => textOf(row, "currency")))].sort();
}

function named(row: Parameters<typeof textOf>[0]): Named {
  return { id: textOf(row, "id"), name: textOf(row, "name") };
}

/** Finds the group with this name, ignoring case. */
export async function sameGroup(
  session: Session,
  name: string,
): Promise<Result<KnownGroup | undefined>> {
  const rows = await session.query(
    `select group_id::text as id, name from groups where lower(name) = lower($1) order by group_id`,
    [name],
  );
  const [one, ...others] = rows.map(named);
  if (one === undefined) return done(undefined);
  if (others.length > 0)
    return failed("ambiguous", `several groups are called ${name}: rename one`);
  return done({ ...one, members: await membersOf(session, one.id) });
}

/** Reads every group with its members. */
export async function knownGroups(session: Session): Promise<readonly KnownGroup[]> {
  const known: KnownGroup[] = [];
  for (const group of await allGroups(session)) {
    known.push({ ...group, members: await membersOf(session, group.id) });
  }
  return known;
}
