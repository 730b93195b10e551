import type { Event, Group } from "@receipts/formats/ledger/events.ts";
import { sha256OfText } from "@receipts/formats/text/digest.ts";
import type { Outcome } from "../outcome.ts";
import { done, refused } from "../outcome.ts";
import type { Database, Session } from "../store/database.ts";
import { textOf } from "../store/row.ts";
import { membersOf } from "../verbs/groups.ts";
import { idsFrom } from "../verbs/seeded-ids.ts";
import type { ImportProblem } from "./import-problem.ts";
import type { Doubt, Person } from "./match-people.ts";
import { matchPeople } from "./match-people.ts";
import { newEntries } from "./new-entries.ts";
import type { Export } from "./read-splitwise.ts";
import { nameProblem } from "./splitwise.ts";
import type { Told } from "./told-before.ts";
import { toldBefore } from "./told-before.ts";

/** The changes that importing a file would make to a group. */
export type Plan = {
  readonly group: Group;
  readonly isNewGroup: boolean;
  /** Members that the group does not have yet. */
  readonly joining: readonly string[];
  readonly events: readonly Event[];
  /** How many rows the group had before. */
  readonly known: number;
  /** What was imported before and is no longer in the file. */
  readonly gone: readonly Told[];
};

export type IntoProblem =
  | { readonly code: "file"; readonly problem: ImportProblem }
  | { readonly code: "doubts"; readonly group: string; readonly doubts: readonly Doubt[] }
  | { readonly code: "several_groups"; readonly ids: readonly string[] };

export type IntoOptions = {
  /** The group's name or id. A missing group is created. */
  readonly group: string;
  /** Maps names in the file to names in the group. */
  readonly said: ReadonlyMap<string, string>;
};

/** Compares a file with a group and returns the changes to make. */
export function planImport(
  database: Database,
  { people, entries }: Export,
  { group: called, said }: IntoOptions,
): Promise<Outcome<Plan, IntoProblem>> {
  return database.transaction("snapshot", async (session) => {
    const groups = await groupsCalled(session, called);
    if (groups.length > 1) {
      return refused({ code: "several_groups", ids: groups.map(({ id }) => id) });
    }
    const [there] = groups;
    const name = there?.name ?? called;
    const misnamed = nameProblem(name, people);
    if (misnamed !== undefined) return refused({ code: "file", problem: misnamed });
    // Ids derive from the input, so two concurrent imports create one group.
    const newId = idsFrom(await sha256OfText(JSON.stringify([called, people, entries[0]?.day])));
    const group = there?.id ?? (await newId("group"));
    const present = there === undefined ? [] : await membersOf(session, group);
    const matched = matchPeople(people, present, said);
    if (!matched.ok) return refused({ code: "doubts", group: name, doubts: matched.problem });
    const members = await Promise.all(
      matched.value.map(async ({ id, name: person }) => ({
        id: id ?? (await idsFrom(group)(`member ${person}`)),
        name: person,
      })),
    );
    const told = there === undefined ? [] : await toldBefore(session, group);
    const news = await newEntries(entries, { group, members, told });
    if (!news.ok) return refused({ code: "file", problem: { code: "rows", rows: news.problem } });
    const joining = matched.value.filter(({ id }) => id === undefined).map((each) => each.name);
    return done({
      group: { id: group, name, members },
      isNewGroup: there === undefined,
      joining,
      ...news.value,
    });
  });
}

async function groupsCalled(session: Session, called: string): Promise<readonly Person[]> {
  const rows = await session.query(
    `select group_id::text as id, name from groups
     where group_id::text = $1 or lower(name) = lower($1) order by group_id`,
    [called],
  );
  const groups = rows.map(person);
  const exact = groups.filter(({ id, name }) => id === called || name === called);
  return exact.length > 0 ? exact : groups;
}

function person(row: Parameters<typeof textOf>[0]): Person {
  return { id: textOf(row, "id"), name: textOf(row, "name") };
}

/** Returns events that reverse the entries which the file no longer has. */
export async function takenBack({ group, gone }: Plan, at: string): Promise<readonly Event[]> {
  return Promise.all(
    gone.map(async ({ id, version, content }): Promise<Event> => {
      const fact = { id: await idsFrom(id)(`taken back ${version}`), at, group: group.id };
      switch (content.kind) {
        case "expense":
          return { type: "expense.deleted", ...fact, expense: id, version };
        case "payment":
          return { type: "settlement.reversed", ...fact, settlement: id };
        case "forgiven":
          return { type: "write_off.reversed", ...fact, writeOff: id };
        case "exchange":
          return { type: "exchange.reversed", ...fact, exchange: id };
      }
    }),
  );
}
