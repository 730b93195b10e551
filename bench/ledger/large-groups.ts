import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { devNull, tmpdir } from "node:os";
import { join } from "node:path";
import { applyEventsFile } from "../../ledger/delivery/apply.ts";
import { testIdsAndClock } from "../../ledger/testing/event-fixtures.ts";
import { generateLargeGroups } from "../../ledger/testing/large-groups.ts";
import { bundlePrograms } from "../../scripts/programs/bundle-cache.ts";
import {
  type BenchmarkDefinition,
  type FigurePlan,
  type Measurements,
  MissingRequirementError,
  pairSamples,
} from "../harness/definition.ts";
import { timeAlternatingWallClock } from "../harness/timing.ts";
import { type BenchServer, withLedgerServer } from "./server.ts";

const size = { journals: 200_000, groups: 500, members: 20 };

const figures: readonly FigurePlan[] = [
  { id: "ledger/verify-copy", unit: "s", better: "less", target: null },
  { id: "ledger/verify-hledger", unit: "s", better: "less", target: { of: "ratio", limit: 1 } },
  { id: "ledger/verify-ledger-bal", unit: "s", better: "less", target: { of: "ratio", limit: 1 } },
];

/** Measures the whole `evenly verify-ledger` command on a ledger whose journals involve few members of their group. */
export const largeGroupsBenchmark: BenchmarkDefinition = {
  name: "large-groups",
  slow: true,
  roundsMax: 3,
  figures,
  async measure(rounds) {
    if (["hledger", "ledger", "psql"].some((name) => spawnSync(name, ["--version"]).status !== 0)) {
      throw new MissingRequirementError("no-hledger");
    }
    const directory = mkdtempSync(join(tmpdir(), "evenly-large-groups-"));
    try {
      const textFile = join(directory, "all.journal");
      return await withLedgerServer((server) => measureVerification(server, textFile, rounds));
    } finally {
      rmSync(directory, { recursive: true, force: true });
    }
  },
};

/** Selects each journal as a plain text transaction. Comments and ids are left out, since they would slow the baselines. */
const plainTextQuery = `
  select j.event_date || ' Expense' || string_agg(
    format(E'\\n  %s:%s  %s %s', g.name, m.name, round(p.amount_minor / 100.0, 2), p.currency), '' order by p.line
  )
  from journals as j
  join postings as p using (journal_id, group_id)
  join members as m using (group_id, member_id)
  join groups as g using (group_id)
  group by j.journal_id
  order by j.journal_id`;

const copySql = "copy journals to stdout; copy postings to stdout; copy outbox to stdout";

async function measureVerification(
  { ledger, url }: BenchServer,
  textFile: string,
  rounds: number,
): Promise<Measurements> {
  const bundle = (await bundlePrograms(["evenly"])).get("evenly");
  if (bundle === undefined) throw new Error("there is no bundle of evenly");
  const runSql = (sql: string, ...flags: readonly string[]) =>
    run("psql", "-XqAt", ...flags, "-c", sql, url);
  await applyEventsFile(ledger, generateLargeGroups(size), { live: testIdsAndClock("bench") });
  runSql("vacuum analyze");
  runSql("checkpoint");
  const text = runSql(plainTextQuery);
  const count = text.match(/ Expense$/gm)?.length;
  if (count !== size.journals) throw new Error(`${count} of ${size.journals} journals were stored`);
  writeFileSync(textFile, text);
  const timings = await timeAlternatingWallClock(
    [
      () => run(process.execPath, bundle, "verify-ledger", "--database", url),
      () => runSql(copySql, "-o", devNull),
      () => run("hledger", "-f", textFile, "check"),
      () => run("ledger", "--args-only", "-f", textFile, "bal"),
    ],
    rounds,
  );
  const [verify, copy, hledger, ledgerBal] = timings.map((times) => times.map((ms) => ms / 1000));
  return {
    figures: {
      "ledger/verify-copy": pairSamples(verify, copy),
      "ledger/verify-hledger": pairSamples(verify, hledger),
      "ledger/verify-ledger-bal": pairSamples(verify, ledgerBal),
    },
  };
}

/** Returns a program's output. Throws if it fails, as each of the three checks does on an unbalanced journal. */
function run(program: string, ...args: readonly string[]): string {
  return execFileSync(program, args, { encoding: "utf8", stdio: "pipe", maxBuffer: Infinity });
}
