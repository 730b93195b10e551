import { idSchema } from "@receipts/formats/ledger/ledger-values.ts";
import { success } from "@receipts/formats/result.ts";
import { quoteInput } from "@receipts/formats/text/quote-input.ts";
import type { Session } from "../store/database.ts";
import { getText } from "../store/row.ts";
import { findName, joinWithAnd, type NamedEntity, type NameMatching } from "./find-name.ts";
import { readAbsences } from "./membership.ts";
import type { OperationResult } from "./result.ts";
import { apiFailure } from "./result.ts";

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

/** Finds a group by its name or id, or the only group if neither is given, and reads its members. */
export async function findGroup(
  session: Session,
  groupInput: string | undefined,
  matching: NameMatching = {},
): Promise<OperationResult<GroupWithMembers>> {
  const match = await identifyGroup(session, groupInput, matching);
  if (!match.ok) return match;
  return success({ ...match.value, members: await readGroupMembers(session, match.value.id) });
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

async function queryGroupsByNameOrId(
  session: Session,
  groupInput: string,
): Promise<readonly NamedEntity[]> {
  const select = "select group_id::text as id, name from groups";
  if (idSchema.safeParse(groupInput).success) {
    const byId = await session.query(`${select} where group_id = $1::uuid`, [groupInput]);
    if (byId.length > 0) return byId.map(toNamedEntity);
  }
  const rows = await session.query(`${select} where name in ($1, $2) order by group_id`, [
    groupInput,
    groupInput.normalize(),
  ]);
  return rows.map(toNamedEntity);
}

async function queryAllGroups(session: Session): Promise<readonly NamedEntity[]> {
  const rows = await session.query(
    `select group_id::text as id, name from groups order by name collate "C", group_id`,
  );
  return rows.map(toNamedEntity);
}

/** Reads all members, including those who left. */
export async function readGroupMembers(
  session: Session,
  group: string,
): Promise<readonly GroupMember[]> {
  const rows = await session.query(
    `select member_id::text as id, name from members
     where group_id = $1::uuid order by name collate "C", member_id`,
    [group],
  );
  const members = rows.map(toNamedEntity);
  const absences = await readAbsences(
    session,
    group,
    members.map(({ id }) => id),
  );
  return members.map((member) => {
    const absence = absences.get(member.id);
    return { ...member, left: absence?.date, isRemoved: absence?.removed === true };
  });
}

/** Reads the currencies in which the group has ever had a balance. */
export async function readGroupCurrencies(
  session: Session,
  group: string,
): Promise<readonly string[]> {
  const rows = await session.query(
    "select currency::text from balances where group_id = $1::uuid",
    [group],
  );
  return [...new Set(rows.map((row) => getText(row, "currency")))].sort();
}

function toNamedEntity(row: Parameters<typeof getText>[0]): NamedEntity {
  return { id: getText(row, "id"), name: getText(row, "name") };
}

/** Finds the group with this name, ignoring case. */
export async function findGroupIgnoringCase(
  session: Session,
  name: string,
): Promise<OperationResult<GroupWithMembers | undefined>> {
  const rows = await session.query(
    `select group_id::text as id, name from groups where lower(name) = lower($1) order by group_id`,
    [name],
  );
  const [first, ...others] = rows.map(toNamedEntity);
  if (first === undefined) return success(undefined);
  if (others.length > 0)
    return apiFailure("ambiguous", `several groups are called ${name}: rename one`);
  return success({ ...first, members: await readGroupMembers(session, first.id) });
}

/** Reads every group with its members. */
export async function readAllGroups(session: Session): Promise<readonly GroupWithMembers[]> {
  const groups: GroupWithMembers[] = [];
  for (const group of await queryAllGroups(session)) {
    groups.push({ ...group, members: await readGroupMembers(session, group.id) });
  }
  return groups;
}
