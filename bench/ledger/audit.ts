import { rebuildBalances } from "../../ledger/audit/rebuild.ts";
import { verifyLedger, verifySums } from "../../ledger/audit/verify.ts";
import type { Database } from "../../ledger/store/database.ts";
import { countFindings } from "../../lib/formats/ledger/verification.ts";
import { bundlePrograms } from "../../scripts/programs/bundle-cache.ts";
import {
  type BenchmarkDefinition,
  type FigurePlan,
  type Measurements,
  pairSamples,
} from "../harness/definition.ts";
import { measurePeakMemory } from "../harness/memory.ts";
import { measureWallTime } from "../harness/timing.ts";
import { type BenchServer, withLedgerServer } from "./server.ts";

/**
 * The generated ledger has this many groups of three members. Every group has the same number of journals
 * (double-entry transactions), and every journal has three postings.
 */
const groupCount = 20_000;
const postingsPerJournal = 3;

/** Returns a SQL expression for a deterministic UUID. `prefix` distinguishes journals, groups and members. */
const uuidSql = (prefix: string, numberSql: string) =>
  `('01990000-0000-7000-${prefix}-' || lpad(to_hex(${numberSql}), 12, '0'))::uuid`;

/** Returns a SQL expression for the event behind a journal of the group `g`. The expense has the event's id. */
const eventSql = (idSql: string): string => `jsonb_build_object(
  'type', 'expense.created', 'id', ${idSql}, 'at', '2026-10-03T09:12:00.000Z', 'group', ${uuidSql("9000", "g")},
  'expense', ${idSql}, 'version', 1, 'date', '2026-10-03', 'title', 'Tea',
  'total', jsonb_build_object('currency', 'EUR', 'minor', '600'),
  'paidBy', jsonb_build_array(jsonb_build_object('member', ${uuidSql("a000", "g")}, 'minor', '600')),
  'split', jsonb_build_object(
    'mode', 'equal', 'among', jsonb_build_array(${uuidSql("b000", "g")}, ${uuidSql("c000", "g")})
  )
)`;

/**
 * Returns SQL that inserts one journal with this sequence number into every group. The rows match what a normal append
 * would write, including the digests, and each journal's postings are adjacent. It writes to the tables directly,
 * because the triggers would take most of the time and would check nothing new here.
 */
const insertJournalsSql = (sequence: number): string => `
  insert into journals
  select
    journal, of_group, ${sequence}, 'EXPENSE', key, journal, '2026-10-03', at, null, ${postingsPerJournal}, payload,
    journal_chain(before.chain_digest, payload, journal, ${sequence}, key, journal, at)
  from (
    select
      ${uuidSql("8000", `${(sequence - 1) * groupCount} + g`)} as journal,
      ${uuidSql("9000", "g")} as of_group,
      'expense:' || ${uuidSql("8000", `${(sequence - 1) * groupCount} + g`)} || ':v1' as key,
      timestamptz '2026-10-03 09:12:00+00' as at,
      sha256(convert_to(
        'EXPENSE|' || ${uuidSql("9000", "g")} || '|2026-10-03|-'
        || E'\\n' || ${uuidSql("a000", "g")} || ' EXPENSE_PAID EUR 600'
        || E'\\n' || ${uuidSql("b000", "g")} || ' EXPENSE_SHARE EUR -300'
        || E'\\n' || ${uuidSql("c000", "g")} || ' EXPENSE_SHARE EUR -300',
        'UTF8'
      )) as payload
    from generate_series(1, ${groupCount}) as g
  ) as made
  left join journals as before
    on before.group_id = made.of_group and before.sequence = ${sequence - 1};
  insert into postings
  select
    ${uuidSql("8000", `${(sequence - 1) * groupCount} + g`)}, line, ${postingsPerJournal}, ${uuidSql("9000", "g")},
    case line when 1 then ${uuidSql("a000", "g")} when 2 then ${uuidSql("b000", "g")} else ${uuidSql("c000", "g")} end,
    'EUR',
    case line when 1 then 'EXPENSE_PAID' else 'EXPENSE_SHARE' end,
    case line when 1 then 600 else -300 end
  from generate_series(1, ${groupCount}) as g, generate_series(1, ${postingsPerJournal}) as line
  order by g, line;
  insert into outbox (event_id, group_id, event_type, payload)
  select ${uuidSql("8000", `${(sequence - 1) * groupCount} + g`)}, ${uuidSql("9000", "g")}, 'expense.created',
    ${eventSql(uuidSql("8000", `${(sequence - 1) * groupCount} + g`))}
  from generate_series(1, ${groupCount}) as g`;

const withoutTriggers = (sql: string): string => `
  alter table journals disable trigger journals_sealed;
  alter table postings disable trigger postings_of_a_journal;
  ${sql};
  alter table journals enable always trigger journals_sealed;
  alter table postings enable always trigger postings_of_a_journal`;

const rebuildBalancesSql = (sequence: number): string => `
  truncate balances;
  insert into balances
  select group_id, member_id, currency, sum(amount_minor),
    ('01990000-0000-7000-8000-' || lpad(
      to_hex(${(sequence - 1) * groupCount} + ('x' || right(group_id::text, 12))::bit(48)::bigint), 12, '0'
    ))::uuid
  from postings
  group by group_id, member_id, currency`;

/** The numbers of journals per group at which to measure, as the ledger grows to a million journals. */
const ledgerSizes = [5, 15, 50];

/**
 * The timed tasks. `scan` is the baseline: it sums one column, which is the least that any audit must do. `sums` runs
 * only the checks of sums and balances, `whole` runs the full verification, and `rebuild` recomputes the balances.
 * These keys appear in the published figure ids.
 */
const tasks = {
  scan: (ledger) => runAsReader(ledger, "select sum(amount_minor) from postings"),
  sums: (ledger) => ledger.transaction("snapshot", (session) => verifySums(session)),
  whole: (ledger) => assertLedgerVerifies(ledger),
  rebuild: (ledger) => rebuildBalances(ledger),
} as const satisfies Record<string, (ledger: Database) => Promise<unknown>>;

type TaskName = keyof typeof tasks;
/** The seconds that each task took in each round. */
type TaskTimes = Readonly<Record<TaskName, readonly number[]>>;

const auditFigures: readonly { name: Exclude<TaskName, "scan">; maxRatio?: number }[] = [
  { name: "sums", maxRatio: 8 },
  { name: "whole" },
  { name: "rebuild", maxRatio: 8 },
];

/** Measures verification and rebuilding as the ledger grows. */
export const auditBenchmark: BenchmarkDefinition = {
  name: "auditing",
  slow: true,
  roundsMax: 3,
  figures: [
    ...auditFigures.map(
      ({ name, maxRatio }): FigurePlan => ({
        id: `ledger/audit-${name}`,
        unit: "s",
        better: "less",
        target: maxRatio === undefined ? null : { of: "ratio", limit: maxRatio },
      }),
    ),
    {
      id: "ledger/memory-client",
      unit: "MB",
      better: "less",
      target: { of: "ratio", limit: 1.5 },
    },
  ],
  curves: [
    {
      id: "ledger/postings",
      unit: "s",
    },
  ],
  measure: (rounds) => withLedgerServer((server) => measureAudit(server, rounds)),
};

async function measureAudit({ ledger, url }: BenchServer, rounds: number): Promise<Measurements> {
  const bundle = (await bundlePrograms(["evenly"])).get("evenly");
  if (bundle === undefined) throw new Error("there is no bundle of evenly");
  const measureCommand = () => measurePeakMemory([bundle, "verify-ledger", "--database", url]);
  const peaks: (readonly number[])[] = [];
  const timings: TaskTimes[] = [];
  let journalsPerGroup = 0;
  for (const targetSize of ledgerSizes) {
    await growLedger(ledger, journalsPerGroup, targetSize);
    journalsPerGroup = targetSize;
    peaks.push(Array.from({ length: rounds }, measureCommand));
    timings.push(await timeTasks(ledger, rounds));
  }
  const largestLedgerTimes = timings.at(-1);
  const toSeries = (task: TaskName) =>
    timings.map((times, index) => ({
      // `at` is the x-coordinate of a point: the number of postings.
      at: (ledgerSizes[index] ?? 0) * groupCount * postingsPerJournal,
      values: times[task],
    }));
  return {
    figures: {
      ...Object.fromEntries(
        auditFigures.map(({ name }) => [
          `ledger/audit-${name}`,
          pairSamples(largestLedgerTimes?.[name], largestLedgerTimes?.scan),
        ]),
      ),
      "ledger/memory-client": pairSamples(peaks.at(-1), peaks[0]),
    },
    curves: { "ledger/postings": [toSeries("sums"), toSeries("rebuild"), toSeries("scan")] },
  };
}

/** Grows every group from `from` to `to` journals, and recomputes the balances. */
async function growLedger(ledger: Database, from: number, to: number): Promise<void> {
  for (let journalsPerGroup = from; journalsPerGroup < to; journalsPerGroup += 1) {
    await runAsOwner(ledger, withoutTriggers(insertJournalsSql(journalsPerGroup + 1)));
  }
  await runAsOwner(ledger, `${rebuildBalancesSql(to)}; analyze`);
}

async function timeTasks(ledger: Database, rounds: number): Promise<TaskTimes> {
  const times: Record<TaskName, number[]> = {
    scan: [],
    sums: [],
    whole: [],
    rebuild: [],
  };
  for (let round = 0; round < rounds; round += 1) {
    for (const task of ["scan", "sums", "whole", "rebuild"] as const) {
      times[task].push((await measureWallTime(() => tasks[task](ledger))) / 1000);
    }
  }
  return times;
}

async function assertLedgerVerifies(ledger: Database): Promise<void> {
  const problemCount = countFindings(await verifyLedger(ledger));
  if (problemCount > 0) throw new Error(`verify found ${problemCount} where nothing is wrong`);
}

function runAsOwner(ledger: Database, sql: string): Promise<void> {
  return ledger.transaction("owner", (session) => session.script(sql));
}

async function runAsReader(ledger: Database, sql: string): Promise<void> {
  await ledger.transaction("snapshot", (session) => session.query(sql));
}
