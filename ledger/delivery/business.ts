import type { Event } from "@receipts/formats/ledger/events.ts";
import type { Session } from "../store/database.ts";
import { countOf, textOf, textOrNull, truthOf } from "../store/row.ts";
import { membersOf, subjectId, subjectOf } from "./event.ts";
import type { RecordProblem } from "./problem.ts";

/** The application's records for a batch of events, including what the transaction has added so far. */
export type Business = {
  /** The members of each group that is declared. */
  readonly groups: ReadonlyMap<string, ReadonlySet<string>>;
  readonly expenses: Map<string, Expense>;
  /** Settlements, write-offs and exchanges, by subject. */
  readonly movements: Map<string, Movement>;
};

type Expense = {
  readonly group: string;
  readonly version: number;
  readonly deleted: boolean;
  /** The id of the event that made each version. A deletion is a version too. */
  readonly events: ReadonlyMap<string, string>;
};

type Movement = {
  readonly group: string;
  readonly event: string;
  readonly reversal: string | null;
};

const MOVEMENTS = ["settlement", "write_off", "exchange"] as const;

/** Reads the records needed to validate these events. `declared` has members that are known to be stored. */
export async function readBusiness(
  session: Session,
  events: readonly Event[],
  declared: Business["groups"] = new Map(),
): Promise<Business> {
  const areDeclared = events.every((event) => memberObjection(declared, event) === undefined);
  return {
    groups: areDeclared ? declared : await groupsOf(session, events),
    expenses: await expensesOf(session, events),
    movements: await movementsOf(session, events),
  };
}

async function groupsOf(session: Session, events: readonly Event[]): Promise<Business["groups"]> {
  const rows = await session.query(
    `select group_id::text as "group", member_id::text as member
     from groups left join members using (group_id)
     where group_id = any($1::uuid[])`,
    [[...new Set(events.map(({ group }) => group))]],
  );
  const members = Map.groupBy(rows, (row) => textOf(row, "group"));
  return new Map(
    [...members].map(([group, own]) => [
      group,
      new Set(own.map((row) => textOrNull(row, "member") ?? "")),
    ]),
  );
}

async function expensesOf(
  session: Session,
  events: readonly Event[],
): Promise<Map<string, Expense>> {
  const ids = events.flatMap((event) => ("expense" in event ? [event.expense] : []));
  if (ids.length === 0) return new Map();
  const rows = await session.query(
    `select
       expense_id::text as expense, group_id::text as "group", version, deleted,
       event_id::text as event
     from expense_versions join expenses using (expense_id)
     where expense_id = any($1::uuid[])
     order by expense_id, version`,
    [[...new Set(ids)]],
  );
  const versions = Map.groupBy(rows, (row) => textOf(row, "expense"));
  return new Map(
    [...versions].flatMap(([expense, own]) => {
      const last = own.at(-1);
      if (last === undefined) return [];
      const told = own.map((row): [string, string] => [
        placeIn(countOf(row, "version"), truthOf(row, "deleted")),
        textOf(row, "event"),
      ]);
      const [version, deleted] = [countOf(last, "version"), truthOf(last, "deleted")];
      return [[expense, { group: textOf(last, "group"), version, deleted, events: new Map(told) }]];
    }),
  );
}

/** Reads settlements, write-offs and exchanges. Queries only the tables needed: an older ledger may lack others. */
async function movementsOf(
  session: Session,
  events: readonly Event[],
): Promise<Map<string, Movement>> {
  const found = new Map<string, Movement>();
  for (const name of MOVEMENTS) {
    const own = events.filter((event) => event.type.startsWith(`${name}.`));
    if (own.length === 0) continue;
    // An older ledger has write-offs but no table for their reversals.
    const reversed = own.some(({ type }) => type.endsWith(".reversed"));
    const rows = await session.query(
      `select
         m.${name}_id::text as id, m.group_id::text as "group", m.event_id::text as event,
         ${reversed ? "r.event_id::text" : "null"} as reversal
       from ${name}s as m
       ${reversed ? `left join ${name}_reversals as r using (${name}_id)` : ""}
       where m.${name}_id = any($1::uuid[])`,
      [[...new Set(own.map(subjectId))]],
    );
    for (const row of rows) {
      found.set(`${name}:${textOf(row, "id")}`, {
        group: textOf(row, "group"),
        event: textOf(row, "event"),
        reversal: textOrNull(row, "reversal"),
      });
    }
  }
  return found;
}

/** Returns the id of the event that already recorded this fact, if any. */
export function priorEventId({ expenses, movements }: Business, event: Event): string | undefined {
  switch (event.type) {
    case "expense.created":
    case "expense.amended":
      return expenses.get(event.expense)?.events.get(placeIn(event.version, false));
    case "expense.deleted":
      return expenses.get(event.expense)?.events.get(placeIn(event.version + 1, true));
    case "settlement.recorded":
    case "write_off.recorded":
    case "exchange.recorded":
      return movements.get(subjectOf(event))?.event;
    case "settlement.reversed":
    case "write_off.reversed":
    case "exchange.reversed":
      return movements.get(subjectOf(event))?.reversal ?? undefined;
  }
}

function placeIn(version: number, deleted: boolean): string {
  return `${version}${deleted ? " deleted" : ""}`;
}

/** Returns why this event cannot follow what is recorded, or undefined. */
export function objection(business: Business, event: Event): RecordProblem | undefined {
  const unknown = memberObjection(business.groups, event);
  if (unknown !== undefined) return unknown;
  switch (event.type) {
    case "expense.created":
      return versionObjection(business, event, 0);
    case "expense.amended":
      return versionObjection(business, event, event.version - 1);
    case "expense.deleted":
      return versionObjection(business, event, event.version);
    case "settlement.reversed":
    case "write_off.reversed":
    case "exchange.reversed":
      return movementObjection(business, event);
    case "settlement.recorded":
    case "write_off.recorded":
    case "exchange.recorded":
      return undefined;
  }
}

function memberObjection(groups: Business["groups"], event: Event): RecordProblem | undefined {
  const members = groups.get(event.group);
  if (members === undefined) return { code: "unknown_group", group: event.group };
  const stranger = membersOf(event).find((member) => !members.has(member));
  return stranger === undefined ? undefined : { code: "unknown_member", member: stranger };
}

function versionObjection(
  { expenses }: Business,
  event: Extract<Event, { readonly expense: string }>,
  builtOn: number,
): RecordProblem | undefined {
  const subject = subjectOf(event);
  const latest = expenses.get(event.expense);
  if (latest === undefined) {
    if (builtOn === 0) return undefined;
    return { code: "version_conflict", subject, current: null, offered: builtOn };
  }
  const { group, version: current, deleted } = latest;
  if (group !== event.group) return { code: "other_group", subject, group };
  if (deleted) return { code: "deleted_already", subject };
  if (current === builtOn) return undefined;
  return { code: "version_conflict", subject, current, offered: builtOn };
}

/** Checks that the movement being reversed is recorded, in the same group. */
function movementObjection({ movements }: Business, event: Event): RecordProblem | undefined {
  const subject = subjectOf(event);
  const recorded = movements.get(subject);
  if (recorded === undefined) return { code: "not_there", subject };
  const { group } = recorded;
  return group === event.group ? undefined : { code: "other_group", subject, group };
}

/** Adds an accepted event's fact, so that later events of the batch see it. */
export function addFact({ expenses, movements }: Business, event: Event): void {
  if ("expense" in event) {
    const deleted = event.type === "expense.deleted";
    const version = deleted ? event.version + 1 : event.version;
    const before = expenses.get(event.expense)?.events ?? [];
    const events = new Map([...before, [placeIn(version, deleted), event.id]]);
    expenses.set(event.expense, { group: event.group, version, deleted, events });
    return;
  }
  const subject = subjectOf(event);
  const before = movements.get(subject);
  movements.set(
    subject,
    before === undefined
      ? { group: event.group, event: event.id, reversal: null }
      : { ...before, reversal: event.id },
  );
}
