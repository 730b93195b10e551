import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { devNull } from "node:os";
import { join } from "node:path";
import {
  type BenchmarkDefinition,
  type FigurePlan,
  type Measurements,
  MissingRequirementError,
  pairSamples,
} from "../harness/definition.ts";
import { bundleCommand, runProgram } from "../harness/programs.ts";
import { withTemporaryDirectory } from "../harness/temporary-directory.ts";
import { timeAlternatingWallClock } from "../harness/timing.ts";
import { storeExpenses } from "./prepare.ts";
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
  figures,
  async measure(rounds) {
    if (["hledger", "ledger", "psql"].some((name) => spawnSync(name, ["--version"]).status !== 0)) {
      throw new MissingRequirementError("no-hledger");
    }
    return withTemporaryDirectory((directory) =>
      withLedgerServer((server) =>
        measureVerification(server, join(directory, "all.journal"), rounds),
      ),
    );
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
  { url }: BenchServer,
  textFile: string,
  rounds: number,
): Promise<Measurements> {
  const bundle = await bundleCommand("evenly");
  const runSql = (sql: string, ...flags: readonly string[]) =>
    runProgram(["psql", "-XqAt", ...flags, "-c", sql, url]);
  await storeExpenses(url, size);
  runSql("vacuum analyze");
  runSql("checkpoint");
  const text = runSql(plainTextQuery);
  const count = text.match(/ Expense$/gm)?.length;
  if (count !== size.journals) throw new Error(`${count} of ${size.journals} journals were stored`);
  writeFileSync(textFile, text);
  const timings = await timeAlternatingWallClock(
    [
      () => runProgram([process.execPath, bundle, "verify-ledger", "--database", url]),
      () => runSql(copySql, "-o", devNull),
      () => runProgram(["hledger", "-f", textFile, "check"]),
      () => runProgram(["ledger", "--args-only", "-f", textFile, "bal"]),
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
