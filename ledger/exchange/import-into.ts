import type { Group } from "@receipts/formats/ledger/events.ts";
import { sha256OfText } from "@receipts/formats/text/digest.ts";
import { declareGroups, type GroupProblem } from "../delivery/apply.ts";
import type { Outcome } from "../outcome.ts";
import { done, refused } from "../outcome.ts";
import { readBalances } from "../reads/balances.ts";
import { attempt } from "../store/attempt.ts";
import type { Database, Session } from "../store/database.ts";
import { textOf } from "../store/row.ts";
import { within } from "../store/within.ts";
import type { WriteOptions } from "../types.ts";
import { type Member, membersOf } from "../verbs/groups.ts";
import { readHistory } from "../verbs/history.ts";
import { writeAddition, writeMembership } from "../verbs/membership.ts";
import { writeNote } from "../verbs/notes.ts";
import { lockedContext, recordEvents, type WriteContext } from "../verbs/record-entry.ts";
import { idsFrom } from "../verbs/seeded-ids.ts";
import { type Net, sizeOf } from "./content.ts";
import { fileRows } from "./file-rows.ts";
import type { ImportProblem } from "./import-problem.ts";
import type { Doubt, Person } from "./match-people.ts";
import { matchPeople } from "./match-people.ts";
import { type Change, type Plan, type PlanOptions, planImport } from "./plan-import.ts";
import type { Export } from "./read-splitwise.ts";
import { sharedRows } from "./renamed-columns.ts";
import { nameProblem } from "./splitwise.ts";
import { type Stored, storedEntries } from "./stored-entries.ts";

/** What an import did. */
export type Imported = Plan & {
  /** Its members are the file's people, in the order of their columns. */
  readonly group: Group;
  /** Every member of the group. */
  readonly members: readonly Person[];
  readonly isNewGroup: boolean;
  /** Members that the group did not have. */
  readonly joining: readonly string[];
  /** The balances that differ from the file's `Total balance` rows. */
  readonly differences: readonly Difference[];
  readonly warnings: readonly string[];
};

/** `minor` is the balance in the ledger; `stated` has `digits` decimals. */
export type Difference = Net & { readonly stated: bigint; readonly digits: bigint };

export type IntoProblem =
  | { readonly code: "file"; readonly problem: ImportProblem }
  | { readonly code: "doubts"; readonly group: string; readonly doubts: readonly Doubt[] }
  | {
      readonly code: "undecided";
      readonly changes: readonly Change[];
      readonly members: readonly Person[];
    }
  | { readonly code: "several_groups"; readonly ids: readonly string[] }
  /** The ledger rejected an event. */
  | { readonly code: "rejected"; readonly row: number | undefined; readonly message: string }
  | GroupProblem;

export type IntoOptions = PlanOptions & {
  /** The group's name or id. A missing group is created. */
  readonly group: string;
  /** Maps names in the file to names in the group. */
  readonly said: ReadonlyMap<string, string>;
  readonly writing: WriteOptions;
  readonly progress: (applied: number, all: number) => void;
};

/** Imports a file into a group in one transaction, which one `undo` reverses. A refused import writes nothing. */
export function importInto(
  database: Database,
  file: Export,
  options: IntoOptions,
): Promise<Outcome<Imported, IntoProblem>> {
  return attempt(database, "append", async (session) => {
    const found = await groupFor(session, file, options.group);
    if (!found.ok) return found;
    const { id, name } = found.value;
    const locked = await lockedContext(session, { id, name, members: [] }, options);
    const context = { ...locked, group: { id, name, members: await membersOf(session, id) } };
    return importLocked(context, file, options);
  });
}

async function importLocked(
  context: WriteContext,
  file: Export,
  options: IntoOptions,
): Promise<Outcome<Imported, IntoProblem>> {
  const { session, group: known } = context;
  const history = await readHistory(session, known.id);
  const stored = await storedEntries(history, file.source);
  const people = await membersFor(context, file, { stored, said: options.said });
  if (!people.ok) return refused({ code: "doubts", group: known.name, doubts: people.problem });
  const group = { id: known.id, name: known.name, members: people.value };
  const columns = { group: group.id, members: group.members };
  const rows = fileRows(file.entries, columns);
  if (!rows.ok) return refused({ code: "file", problem: { code: "rows", rows: rows.problem } });
  const joining = group.members.filter(
    ({ id }) => memberWith(known.members, id)?.isRemoved ?? true,
  );
  const added = joining.filter(({ id }) => memberWith(known.members, id) === undefined);
  const members = [...known.members, ...added.map((each) => ({ ...each, isRemoved: false }))];
  const plan = await planImport(file, rows.value, {
    ...options,
    context,
    columns,
    history,
    stored,
  });
  if (!plan.ok) return refused({ code: "undecided", changes: plan.problem, members });
  const { events, rowOf } = plan.value;
  const declared = await declareGroups(within(session), [group]);
  if (!declared.ok) return declared;
  const isNewGroup = known.members.length === 0;
  if (!isNewGroup) await recordJoining(context, joining);
  const rejoined = members.map((each) => (each.isRemoved ? { ...each, left: undefined } : each));
  const recorded = await recordEvents(
    { ...context, group: { ...known, members: rejoined } },
    events,
    (count) => options.progress(count, events.length),
  );
  if (!recorded.ok) {
    const { place, message } = recorded.problem;
    return refused({ code: "rejected", row: rowOf.get(place ?? ""), message });
  }
  if (events.length > 0) {
    const head = await context.fact("import");
    await writeNote(session, { type: "file.imported", ...head, source: file.source });
  }
  return done({
    ...plan.value,
    group,
    members,
    isNewGroup,
    joining: joining.map(({ name }) => name),
    differences: await differencesFrom(session, file, group),
    warnings: recorded.value.warnings,
  });
}

function memberWith(members: readonly Member[], id: string): Member | undefined {
  return members.find((member) => member.id === id);
}

/** Finds the group, or names a new one. Its id derives from the input, so two concurrent imports create one group. */
async function groupFor(
  session: Session,
  { people, entries }: Export,
  called: string,
): Promise<Outcome<Person, IntoProblem>> {
  const rows = await session.query(
    `select group_id::text as id, name from groups
     where group_id::text = $1 or lower(name) = lower($1) order by group_id`,
    [called],
  );
  const similar = rows.map((row) => ({ id: textOf(row, "id"), name: textOf(row, "name") }));
  const exact = similar.filter(({ id, name }) => id === called || name === called);
  const groups = exact.length > 0 ? exact : similar;
  if (groups.length > 1)
    return refused({ code: "several_groups", ids: groups.map(({ id }) => id) });
  const name = groups[0]?.name ?? called;
  const misnamed = nameProblem(name, people);
  if (misnamed !== undefined) return refused({ code: "file", problem: misnamed });
  const newId = idsFrom(await sha256OfText(JSON.stringify([called, people, entries[0]?.day])));
  return done({ id: groups[0]?.id ?? (await newId("group")), name });
}

/** Returns the member for each column, with a derived id for a new member. */
async function membersFor(
  { group }: WriteContext,
  { people, entries }: Export,
  { stored, said }: Pick<IntoOptions, "said"> & { readonly stored: readonly Stored[] },
): Promise<Outcome<Person[], readonly Doubt[]>> {
  const idOf = (name: string) => idsFrom(group.id)(`member ${name}`);
  const names = new Map(said);
  for (const name of people) {
    // An earlier import added this person, who may since have been renamed in evenly.
    const earlier = memberWith(group.members, await idOf(name));
    const isTaken = group.members.some((member) => member.name === name);
    if (earlier !== undefined && !isTaken && !said.has(name)) names.set(name, earlier.name);
  }
  const matched = matchPeople(people, group.members, {
    said: names,
    sharedRows: sharedRows(entries, stored),
  });
  if (!matched.ok) return matched;
  return done(
    await Promise.all(
      matched.value.map(async ({ id, name }) => ({ id: id ?? (await idOf(name)), name })),
    ),
  );
}

async function recordJoining(
  { session, group, writing }: WriteContext,
  joining: readonly Person[],
): Promise<void> {
  for (const { id: member } of joining) {
    const change = { group: group.id, member, at: writing.at };
    if (memberWith(group.members, member) === undefined) await writeAddition(session, change);
    else await writeMembership(session, change, null);
  }
}

/** Compares the group's balances with the file's totals. A fraction of a minor unit is no difference. */
async function differencesFrom(
  session: Session,
  { sums }: Export,
  group: Group,
): Promise<readonly Difference[]> {
  const balances = (await readBalances(within(session), undefined, group.id)).groups[0]?.balances;
  return sums.flatMap(({ currency, digits, unit, stated: total }) =>
    (total?.amounts ?? []).flatMap((stated, person) => {
      const member = group.members[person]?.id ?? "";
      const balance = balances?.find((it) => it.member === member && it.currency === currency);
      const minor = balance?.minor ?? 0n;
      const isEqual = sizeOf(minor * unit - stated) < unit;
      return isEqual ? [] : [{ member, currency, minor, stated, digits }];
    }),
  );
}
