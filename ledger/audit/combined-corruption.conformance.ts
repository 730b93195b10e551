import type { Event } from "@receipts/formats/ledger/events.ts";
import { beforeAll, describe, expect, test } from "vitest";
import { applyEventsFile } from "../delivery/apply.ts";
import type { Database } from "../store/database.ts";
import { getText } from "../store/row.ts";
import {
  ANN,
  BEA,
  CAL,
  eventsFile,
  expense,
  id,
  settlement,
  settlementReversal,
  testIdsAndClock,
} from "../testing/event-fixtures.ts";
import type { TestLedgers } from "../testing/fresh-ledger.ts";
import { verifyLedger } from "./verify.ts";

/**
 * Tests a ledger that has every kind of corruption at once. Each kind is applied to two groups, which are written in
 * descending id order. `verifyLedger` must report every problem (a "finding"), in sorted order, and must report none
 * for intact data.
 */
export function combinedCorruptionConformance({ fresh }: TestLedgers): void {
  describe("a ledger with every kind of corruption at once", () => {
    let ledger: Database;
    beforeAll(async () => {
      ledger = await fresh();
      const groups = Object.values(GROUPS);
      const events = Object.entries(GROUPS).flatMap(([letter, group]) =>
        buildEvents(letter, group),
      );
      const outcome = await applyEventsFile(
        ledger,
        {
          ...eventsFile(...events),
          groups: groups.flatMap((group) =>
            eventsFile().groups.map((template) => ({ ...template, id: group })),
          ),
        },
        { live: testIdsAndClock("everywhere") },
      );
      if (!outcome.ok) throw new Error("the fixture events were rejected");
      await ledger.transaction("owner", (session) => session.script(buildCorruptionSql()));
    });

    test("verifyLedger reports every kind of corruption, in sorted order", async () => {
      const steps: string[] = [];
      const verification = await verifyLedger(ledger, (step) => void steps.push(step));
      const { schema: _, anchor, scanned, deep, ...basicChecks } = verification;
      const names = await readDisplayNames(ledger);
      const formatted = Object.entries({ ...basicChecks, ...deep }).map(([kind, findings]) => [
        kind,
        findings.map((finding) => formatFinding(finding, names)),
      ]);
      expect(Object.fromEntries(formatted)).toEqual(EXPECTED_FINDINGS);
      expect(anchor).toBeUndefined();
      expect(steps).toEqual(["journals", "balances", "stamps", "history", "chains", "guards"]);
      expect(scanned).toEqual({ journals: 48, postings: 161, balances: 26 });
    });
  });
}

/** The groups, in the order in which they are written. */
const GROUPS = { b: id("9b"), a: id("9a"), d: id("9d"), c: id("9c") } as const;

/** Builds an expense with three versions, an expense in yen, and a settlement that is reversed. */
function buildEvents(letter: string, group: string): readonly Event[] {
  const groupScopedId = (suffix: string) => id(`${letter}${suffix}`);
  const expenseIds = (suffix: string) => ({
    event: groupScopedId(`e${suffix}`),
    expense: groupScopedId("1"),
  });
  return [
    expense({ ...expenseIds("1"), minor: 900n }),
    expense({ ...expenseIds("2"), minor: 1000n, version: 2 }),
    expense({ ...expenseIds("3"), minor: 1100n, version: 3 }),
    expense({
      event: groupScopedId("e4"),
      expense: groupScopedId("2"),
      minor: 500n,
      currency: "JPY",
    }),
    settlement(groupScopedId("3"), { event: groupScopedId("e5"), minor: 100n }),
    settlementReversal(groupScopedId("e6"), groupScopedId("3")),
  ].map((event) => ({ ...event, group }));
}

function buildCorruptionSql(): string {
  return [
    ...disableGuardsSql,
    ...(["b", "a"] as const).flatMap((letter) => corruptGroup(letter, GROUPS[letter])),
    `update journals set sequence = 100 where idempotency_key = 'expense:${id("b2")}:v1'`,
    `update journals set recorded_at = recorded_at + interval '1 ms'
     where idempotency_key = 'expense:${id("a1")}:v2'`,
    `update journals set event_date = '2026-10-04' where idempotency_key = 'expense:${id("d1")}:v1'`,
    `insert into postings
     select journal_id, 20, 20, '${GROUPS.b}', '${ANN}', 'EUR', 'SETTLE_PAY', 3
     from journals where idempotency_key = 'expense:${id("c1")}:v1'`,
    "update currencies set exponent = 0 where code = 'HUF'",
    "delete from currencies where code = 'ZWG'",
    "insert into currencies values ('AAA', 2)",
    ...weakenGuardsSql,
  ].join(";\n");
}

/** Statements that disable the triggers and constraints ("guards") that would block the corrupting statements. */
const disableGuardsSql: readonly string[] = [
  "alter table journals disable trigger journals_append_only",
  "alter table journals disable trigger journals_sealed",
  "alter table journals disable trigger journals_reverses_whole",
  "alter table journals drop constraint journals_reversal",
  "alter table postings disable trigger postings_append_only",
  "alter table postings disable trigger postings_of_a_journal",
  "alter table outbox disable trigger outbox_append_only",
  "alter table currencies disable trigger currencies_append_only",
];

const weakenGuardsSql: readonly string[] = [
  "alter table outbox enable always trigger outbox_append_only",
  "alter table currencies enable always trigger currencies_append_only",
  "drop trigger journals_sealed on journals",
  `drop trigger postings_of_a_journal on postings;
   create trigger postings_of_a_journal after insert on postings
     for each row execute function refuse_change();
   alter table postings enable always trigger postings_of_a_journal`,
  `drop trigger postings_append_only on postings;
   create trigger postings_append_only before update or delete on postings
     for each statement execute function refuse_change();
   alter table postings enable always trigger postings_append_only`,
  `drop trigger settlements_append_only on settlements;
   create trigger settlements_append_only before update or delete or truncate on settlements
     for each statement when (true) execute function refuse_change();
   alter table settlements enable always trigger settlements_append_only`,
  "drop trigger expenses_append_only on expenses",
  "grant update on journals to ledger_app",
  "grant truncate on postings to public",
  "alter table write_offs owner to ledger_app",
  "alter table settlements add constraint not_checked check (amount_minor > 0) not valid",
  "drop table dropped_events",
];

function corruptGroup(letter: string, group: string): readonly string[] {
  const groupScopedId = (suffix: string) => id(`${letter}${suffix}`);
  const journal = (key: string) =>
    `(select journal_id from journals where idempotency_key = '${key}')`;
  const forgeJournal = (position: number, forgery: ForgedJournal): string => `
    insert into journals (
      journal_id, group_id, sequence, kind, idempotency_key, event_id, event_date, recorded_at,
      reverses, line_count, payload_digest, chain_digest
    ) values (
      '${groupScopedId(`f${position}`)}', '${group}', ${8 + position}, '${forgery.kind}', '${forgery.key}',
      '${groupScopedId(forgery.event ?? "e1")}', '2026-10-03', '2026-10-03 09:12:00+00',
      ${forgery.reverses ?? "null"}, ${forgery.declaredLineCount ?? 2}, sha256('x'), sha256('x')
    );
    insert into postings values ${forgery.lines
      .map(
        ([member, currency, amount], index) =>
          `('${groupScopedId(`f${position}`)}', ${index + 1}, ${forgery.lines.length}, '${group}', '${member}', '${currency}', 'SETTLE_PAY', ${amount})`,
      )
      .join(", ")}`;
  const balancedLines = [
    [ANN, "EUR", 1],
    [BEA, "EUR", -1],
  ] as const;
  const yenExpenseKey = `expense:${groupScopedId("2")}:v1`;
  const reversalKey = `settlement:${groupScopedId("3")}:reversal`;
  return [
    forgeJournal(1, {
      kind: "SETTLEMENT",
      key: `settlement:${groupScopedId("7")}`,
      event: "e9",
      declaredLineCount: 3,
      lines: [
        [ANN, "EUR", 500],
        [BEA, "JPY", -500],
      ],
    }),
    forgeJournal(2, {
      kind: "SETTLEMENT_REVERSAL",
      key: `settlement:${groupScopedId("8")}:reversal`,
      lines: balancedLines,
    }),
    forgeJournal(3, {
      kind: "WRITE_OFF",
      key: `write_off:${groupScopedId("8")}`,
      reverses: journal(yenExpenseKey),
      lines: balancedLines,
    }),
    `update postings set amount_minor = amount_minor * 2 where journal_id = ${journal(reversalKey)}`,
    forgeJournal(5, {
      kind: "EXPENSE",
      key: `expense:${groupScopedId("7")}:v2`,
      lines: balancedLines,
    }),
    forgeJournal(4, {
      kind: "EXPENSE_REVERSAL",
      key: `expense:${groupScopedId("6")}:v1:reversal`,
      reverses: `'${groupScopedId("f5")}'`,
      lines: balancedLines,
    }),
    forgeJournal(6, {
      kind: "EXPENSE",
      key: `expense:${groupScopedId("1")}:v4`,
      lines: balancedLines,
    }),
    forgeJournal(7, {
      kind: "EXPENSE",
      key: `expense:${groupScopedId("8")}`,
      lines: balancedLines,
    }),
    forgeJournal(8, {
      kind: "SETTLEMENT",
      key: `settlement:${groupScopedId("6")}`,
      declaredLineCount: 4,
      lines: [...balancedLines, [ANN, "JPY", 1], [BEA, "JPY", -1]],
    }),
    `insert into postings values
       ('${groupScopedId("ff")}', 2, 2, '${group}', '${CAL}', 'USD', 'SETTLE_PAY', 5),
       ('${groupScopedId("ff")}', 1, 2, '${group}', '${ANN}', 'USD', 'SETTLE_PAY', -5),
       ('${groupScopedId("fe")}', 1, 2, '${group}', '${CAL}', 'USD', 'SETTLE_PAY', 1),
       ('${groupScopedId("fe")}', 2, 2, '${group}', '${CAL}', 'USD', 'SETTLE_PAY', -1),
       ('${groupScopedId("fff")}', 1, 2, '${group}', '${ANN}', 'USD', 'SETTLE_PAY', 1),
       ('${groupScopedId("fff")}', 2, 2, '${group}', '${ANN}', 'USD', 'SETTLE_PAY', -1)`,
    `update balances set last_journal_id = ${journal(`expense:${groupScopedId("1")}:v1`)}
     where group_id = '${group}' and member_id = '${CAL}' and currency = 'EUR'`,
    `delete from balances where group_id = '${group}' and member_id = '${CAL}' and currency = 'JPY'`,
    `insert into balances values ('${group}', '${CAL}', 'KWD', 0, '${groupScopedId("f1")}')`,
    `insert into balances values ('${group}', '${CAL}', 'USD', 5, '${groupScopedId("f1")}')`,
    `delete from outbox where event_id = '${groupScopedId("e3")}'`,
    `update outbox set inserted_xid = '1332044' where event_id in ('${groupScopedId("e4")}', '${groupScopedId("e5")}')`,
    `insert into parked_events values
       ('${groupScopedId("e8")}', '${group}', 'x', 'x', '{}', 'r', '2026-10-03 11:00:00+02'),
       ('${groupScopedId("e7")}', '${group}', 'x', 'x', '{}', 'r', '2026-10-03 09:00:0${letter === "a" ? 1 : 2}+00')`,
  ];
}

type ForgedJournal = {
  readonly kind: string;
  readonly key: string;
  readonly event?: string;
  readonly declaredLineCount?: number;
  readonly reverses?: string;
  readonly lines: readonly (readonly [member: string, currency: string, amount: number])[];
};

async function readDisplayNames(ledger: Database): Promise<ReadonlyMap<string, string>> {
  const rows = await ledger.transaction("snapshot", (session) =>
    session.query("select journal_id::text as journal, idempotency_key as key from journals"),
  );
  return new Map([
    ...rows.map((row) => [getText(row, "journal"), getText(row, "key")] as const),
    ...Object.entries(GROUPS).map(([letter, group]) => [group, letter] as const),
    [ANN, "Ann"],
    [BEA, "Bea"],
    [CAL, "Cal"],
  ]);
}

/** Formats the values of a finding. An id is replaced by its name, or by its last digits if it has none. */
function formatFinding(finding: object, names: ReadonlyMap<string, string>): string {
  return Object.values(finding)
    .map((value) => names.get(String(value)) ?? JSON.stringify(value, bigintReplacer))
    .join(" ")
    .replaceAll(/01990000-0000-7000-8000-0*|"/g, "");
}

function bigintReplacer(_: string, value: unknown): unknown {
  return typeof value === "bigint" ? value.toString() : value;
}

const EXPECTED_FINDINGS: Readonly<Record<string, readonly string[]>> = {
  unbalancedJournals: [
    "a settlement:a7 EUR 500",
    "a settlement:a7 JPY -500",
    "b settlement:b7 EUR 500",
    "b settlement:b7 JPY -500",
    "b expense:c1:v1 EUR 3",
  ],
  unbalancedGroups: ["a EUR 500", "a JPY -500", "b EUR 503", "b JPY -500"],
  driftedBalances: [
    "a Ann EUR 733 1340",
    "a Ann JPY 333 334",
    "a Ann USD null -5",
    "a Bea EUR -367 -474",
    "a Bea JPY -167 -668",
    "a Cal JPY null -166",
    "a Cal KWD 0 null",
    "b Ann EUR 733 1343",
    "b Ann JPY 333 334",
    "b Ann USD null -5",
    "b Bea EUR -367 -474",
    "b Bea JPY -167 -668",
    "b Cal JPY null -166",
    "b Cal KWD 0 null",
  ],
  parkedEvents: [
    "a ae8 r 2026-10-03T09:00:00.000Z",
    "b be8 r 2026-10-03T09:00:00.000Z",
    "a ae7 r 2026-10-03T09:00:01.000Z",
    "b be7 r 2026-10-03T09:00:02.000Z",
  ],
  unsealedJournals: ["a settlement:a7 3 2", "b settlement:b7 3 2", "c expense:c1:v1 4 5"],
  strayPostings: [
    "a afe 1 null",
    "a afe 2 null",
    "a aff 1 null",
    "a aff 2 null",
    "a afff 1 null",
    "a afff 2 null",
    "b bfe 1 null",
    "b bfe 2 null",
    "b bff 1 null",
    "b bff 2 null",
    "b bfff 1 null",
    "b bfff 2 null",
    "b expense:c1:v1 20 c",
  ],
  faultyReversals: [
    "a settlement:a3:reversal settlement:a3 not_the_negation",
    "a settlement:a8:reversal null nothing_to_reverse",
    "a write_off:a8 expense:a2:v1 wrong_kind",
    "a expense:a6:v1:reversal expense:a7:v2 wrong_key",
    "b settlement:b3:reversal settlement:b3 not_the_negation",
    "b settlement:b8:reversal null nothing_to_reverse",
    "b write_off:b8 expense:b2:v1 wrong_kind",
    "b expense:b6:v1:reversal expense:b7:v2 wrong_key",
    "c expense:c1:v1:reversal expense:c1:v1 not_the_negation",
  ],
  faultyVersions: [
    "a expense:a1 several_live [3,4]",
    "a expense:a7 gap [2]",
    "a  several_live []",
    "b expense:b1 several_live [3,4]",
    "b expense:b7 gap [2]",
    "b  several_live []",
  ],
  misstampedBalances: [
    "a Cal EUR expense:a1:v1 expense:a1:v3",
    "a Cal USD settlement:a7 aff",
    "b Cal EUR expense:b1:v1 expense:b1:v3",
    "b Cal USD settlement:b7 bff",
  ],
  brokenChains: [
    "a expense:a1:v2 chain",
    "b settlement:b3 sequence",
    "c expense:c1:v1 payload",
    "d expense:d1:v1 payload",
  ],
  eventlessJournals: [
    "a expense:a1:v2:reversal ae3",
    "a expense:a1:v3 ae3",
    "a settlement:a7 ae9",
    "b expense:b1:v2:reversal be3",
    "b expense:b1:v3 be3",
    "b settlement:b7 be9",
  ],
  mismatchedJournals: [
    "a settlement:a8:reversal ae1 postings",
    "a write_off:a8 ae1 header",
    "a expense:a6:v1:reversal ae1 header",
    "a expense:a7:v2 ae1 postings",
    "a expense:a1:v4 ae1 postings",
    "a expense:a8 ae1 postings",
    "a settlement:a6 ae1 postings",
    "b settlement:b8:reversal be1 postings",
    "b write_off:b8 be1 header",
    "b expense:b6:v1:reversal be1 header",
    "b expense:b7:v2 be1 postings",
    "b expense:b1:v4 be1 postings",
    "b expense:b8 be1 postings",
    "b settlement:b6 be1 postings",
    "c expense:c1:v1 ce1 postings",
    "d expense:d1:v1 de1 header",
  ],
  futureEvents: ["a ae4", "a ae5", "b be4", "b be5"],
  exponentFaults: ["AAA 2 null", "HUF 0 2", "ZWG null 2"],
  weakGuards: [
    "dropped_events the table is missing",
    "expenses_append_only the trigger is missing",
    "journals ledger_app may update",
    "journals_append_only the trigger is not always enabled",
    "journals_reverses_whole the trigger is not enabled",
    "journals_sealed the trigger is missing",
    "not_checked the constraint is not validated or not enforced",
    "postings everybody may truncate",
    "postings ledger_app may truncate",
    "postings_append_only the trigger does not fire before every update, delete and truncate",
    "postings_of_a_journal the trigger is not checked after every insert",
    "settlements_append_only the trigger does not fire before every update, delete and truncate",
    "write_offs ledger_app may delete",
    "write_offs ledger_app may trigger",
    "write_offs ledger_app may truncate",
    "write_offs ledger_app may update",
    "write_offs ledger_app owns the table",
  ],
};
