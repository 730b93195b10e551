import { idSchema } from "@receipts/formats/ledger/ledger-values.ts";
import { success } from "@receipts/formats/result.ts";
import { joinWithAnd } from "@receipts/formats/text/join-with-and.ts";
import { quoteInput } from "@receipts/formats/text/quote-input.ts";
import { getRows, selectRows } from "../../store/combine-reads.ts";
import type { Row, Session } from "../../store/database.ts";
import { getOnlyRow, getText } from "../../store/row.ts";
import type { OperationResult } from "../base/result.ts";
import { apiFailure } from "../base/result.ts";
import { findName, type NamedEntity, type NameMatching } from "../input/find-name.ts";
import { checkNewName, removeInvisible } from "../input/visible-text.ts";
import { buildChangesQuery, type MembershipGap, toMembership } from "./membership.ts";

/** A group of people who share expenses, with its members ordered by name. */
export type GroupWithMembers = NamedEntity & { readonly members: readonly GroupMember[] };

export type GroupMember = NamedEntity & {
  /** The date on which the member left the group. */
  readonly left?: string | undefined;
  /** Whether the member is absent because `undo` reversed their addition to the group. */
  readonly isRemoved: boolean;
};

/** Returns the members who have not left. If `date` is given, members who left after that date are included too. */
export function getActiveMembers(
  { members }: GroupWithMembers,
  date?: string,
): readonly GroupMember[] {
  return members.filter(
    ({ left, isRemoved }) =>
      left === undefined || (date !== undefined && date < left && !isRemoved),
  );
}

/** Finds a group by its name or id, or the only group if neither is given, and reads its members. A write uses `lockGroup`. */
export async function findGroup(
  session: Session,
  groupInput: string | undefined,
  matching: NameMatching = {},
): Promise<OperationResult<GroupWithMembers>> {
  const match = await identifyGroup(session, groupInput, matching);
  if (!match.ok) return match;
  const { members } = await readGroupMembers(session, match.value.id);
  return success({ ...match.value, members });
}

/** Finds a group without its members. The other groups are read only if the input is no exact name or id. */
export async function identifyGroup(
  session: Session,
  groupInput: string | undefined,
  matching: NameMatching,
): Promise<OperationResult<NamedEntity>> {
  const { rule = "command" } = matching;
  const match =
    groupInput === undefined
      ? getOnlyGroup(await queryAllGroups(session))
      : await matchGroup(session, groupInput.trim(), matching);
  if (match.ok || rule === "command") return match;
  // An application shows these messages to its users, who must not learn of other groups.
  const { code, message, place } = match.error;
  const messages: Readonly<Record<string, string>> = {
    which_group: "no group specified, and the ledger has several: pass `group`",
    unknown_name: `there is no group ${quoteInput(place ?? "")}: pass its full name or its id`,
    ambiguous: `${quoteInput(place ?? "")} matches several groups: pass the full name or the id`,
  };
  return apiFailure(code, messages[code] ?? message, place);
}

async function matchGroup(
  session: Session,
  text: string,
  matching: NameMatching,
): Promise<OperationResult<NamedEntity>> {
  const exactMatches = await queryGroupsByNameOrId(session, text);
  const isDecided = exactMatches.length > 0 || matching.rule === "exact";
  const candidates = isDecided ? exactMatches : await queryAllGroups(session);
  return findName(text, { ...matching, candidates, scope: "this ledger" });
}

function getOnlyGroup(candidates: readonly NamedEntity[]): OperationResult<NamedEntity> {
  const [first, ...others] = candidates;
  if (first === undefined) {
    return apiFailure("no_group", "no groups yet: `evenly group add Trip Asha Jonas` creates one");
  }
  if (others.length === 0) return success(first);
  const names =
    candidates.length > 12
      ? `${candidates.length} groups`
      : joinWithAnd(candidates.map(({ name }) => name));
  return apiFailure(
    "which_group",
    `no group specified, and the ledger has ${names}: select one with --group`,
  );
}

const selectGroups = "select group_id::text as id, name from groups";

async function queryGroupById(session: Session, text: string): Promise<readonly NamedEntity[]> {
  if (!idSchema.safeParse(text).success) return [];
  const rows = await session.query(`${selectGroups} where group_id = $1::uuid`, [text]);
  return rows.map(toNamedEntity);
}

async function queryGroupsByNameOrId(
  session: Session,
  groupInput: string,
): Promise<readonly NamedEntity[]> {
  const byId = await queryGroupById(session, groupInput);
  if (byId.length > 0) return byId;
  const rows = await session.query(
    `${selectGroups} where ${buildHasName("$1", "$2")} order by group_id`,
    [groupInput, groupInput.normalize()],
  );
  return rows.map(toNamedEntity);
}

/** Returns the condition that a group has one of two names. Its second half lets the planner use `groups_by_name`. */
export function buildHasName(one: string, other: string): string {
  return `name in (${one}, ${other}) and lower(name) in (lower(${one}), lower(${other}))`;
}

async function queryAllGroups(session: Session): Promise<readonly NamedEntity[]> {
  const rows = await session.query(`${selectGroups} order by name collate "C", group_id`);
  return rows.map(toNamedEntity);
}

/** All members, including those who left, and the periods in which they were not in the group. */
type GroupMembers = {
  readonly members: readonly GroupMember[];
  readonly gaps: readonly MembershipGap[];
};

export async function readGroupMembers(session: Session, group: string): Promise<GroupMembers> {
  const rows = await session.query(`select ${buildMemberColumns("$1::uuid")}`, [group]);
  return toGroupMembers(getOnlyRow(rows));
}

/** Returns the columns that `toGroupMembers` reads. `group` is an expression for the group's id. */
export function buildMemberColumns(group: string): string {
  const members = `select member_id::text as id, name from members
    where group_id = ${group} order by name collate "C", member_id`;
  const changes = buildChangesQuery(
    group,
    `select member_id from members where group_id = ${group}`,
  );
  return `${selectRows(members)} as members, ${selectRows(changes)} as changes`;
}

export function toGroupMembers(row: Row): GroupMembers {
  const { absences, gaps } = toMembership(getRows(row, "changes"));
  const members = getRows(row, "members")
    .map(toNamedEntity)
    .map((member) => {
      const absence = absences.get(member.id);
      return { ...member, left: absence?.date, isRemoved: absence?.removed === true };
    });
  return { members, gaps };
}

function toNamedEntity(row: Row): NamedEntity {
  return { id: getText(row, "id"), name: getText(row, "name") };
}

/** Seeds the hash of a name's advisory lock. It differs from the seed of `lock_group`. */
const nameLockSeed = "111554866244730";

/**
 * Returns the group with this id, or else the groups with this name, ignoring case. If there is none, no other
 * operation can take the name until this transaction ends.
 */
export async function listGroupsOrReserveName(
  session: Session,
  nameOrId: string,
): Promise<readonly NamedEntity[]> {
  const byId = await queryGroupById(session, nameOrId);
  if (byId.length > 0) return byId;
  const byName = await queryGroupsIgnoringCase(session, nameOrId);
  if (byName.length > 0) return byName;
  await session.query(
    `select pg_advisory_xact_lock(hashtextextended(lower($1), ${nameLockSeed}))`,
    [nameOrId],
  );
  return queryGroupsIgnoringCase(session, nameOrId);
}

/** Calls `listGroupsOrReserveName`, and fails if several groups have the name. */
export async function findGroupOrReserveName(
  session: Session,
  nameOrId: string,
): Promise<OperationResult<NamedEntity | undefined>> {
  const [first, ...others] = await listGroupsOrReserveName(session, nameOrId);
  if (others.length === 0) return success(first);
  return apiFailure("ambiguous", `several groups are called ${nameOrId}: rename one`);
}

/** Rejects a new name for a group that cannot be seen, or that differs from another group's only in invisible characters. */
export async function checkNewGroupName(
  session: Session,
  name: string,
  ownId?: string,
): Promise<OperationResult<never> | undefined> {
  const visible = removeInvisible(name);
  const others = visible === name ? [] : await queryGroupsIgnoringCase(session, visible);
  return checkNewName(
    name,
    others.filter(({ id }) => id !== ownId),
  );
}

async function queryGroupsIgnoringCase(
  session: Session,
  name: string,
): Promise<readonly NamedEntity[]> {
  const rows = await session.query(
    `${selectGroups} where lower(name) = lower($1) order by group_id`,
    [name],
  );
  return rows.map(toNamedEntity);
}

/** Reads every group with its members. */
export async function readAllGroups(session: Session): Promise<readonly GroupWithMembers[]> {
  const groups: GroupWithMembers[] = [];
  for (const group of await queryAllGroups(session)) {
    const { members } = await readGroupMembers(session, group.id);
    groups.push({ ...group, members });
  }
  return groups;
}
