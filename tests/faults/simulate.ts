import { writeFileAtomic } from "@receipts/disk/write.ts";
import { encodeFaults } from "@receipts/formats/site/stress-tests.ts";
import { readArguments } from "../../scripts/arguments.ts";
import { listInstallations } from "../../scripts/servers/postgres.ts";
import { FAULTS } from "./fault-catalog.ts";
import { UnsupportedFaultError } from "./fault-environment.ts";
import { type FaultOutcome, runFault } from "./run.ts";
import { countFailures, formatOutcomeTable } from "./table.ts";

const usage = `npm run simulate -- [--seeds N] [--seed S] [--faults all|${Object.keys(FAULTS).join("|")}] [--out FILE]

Runs generated ledger workloads on a PostgreSQL server while injecting faults: writers, consumers and
relays crash, stall or lose messages. Afterwards no event may be lost or counted twice, verify must find
nothing, and rebuild must change nothing.

  --seeds N      number of seeds to run
  --seed S       run one seed, on a fresh ledger
  --faults LIST  the faults to inject, separated by commas
  --out FILE     write the counts; the Benchmarks page shows tests/results/faults.json

Exit codes: 0 every seed passed; 1 a seed failed, and is reported; 2 unknown fault, or this machine
cannot run the simulation.`;

const { values } = readArguments("simulate", {
  options: {
    seeds: { type: "string", default: "1000" },
    seed: { type: "string" },
    faults: { type: "string", default: "disconnect" },
    out: { type: "string" },
    help: { type: "boolean", short: "h", default: false },
  },
});
process.exitCode = values.help ? printLine(usage, 0) : await simulateAll();

async function simulateAll(): Promise<number> {
  const [installation] = await listInstallations();
  if (installation === undefined)
    return printError("PostgreSQL was not found. Install it and try again.");
  const requested = values.faults === "all" ? Object.keys(FAULTS) : values.faults.split(",");
  const faultNames = requested.filter(isFault);
  const unknown = requested.find((name) => !isFault(name));
  if (unknown !== undefined) return printError(`unknown fault "${unknown}".\n${usage}`);
  const seeds =
    values.seed === undefined
      ? Array.from({ length: Number(values.seeds) }, (_, index) => `seed ${index + 1}`)
      : [`seed ${values.seed}`];
  const outcomes: FaultOutcome[] = [];
  for (const name of faultNames) {
    try {
      outcomes.push(await runFault(installation, name, seeds));
    } catch (error) {
      if (!(error instanceof UnsupportedFaultError)) throw error;
      printLine(`${name} skipped: ${error.message}`, 0);
    }
  }
  return outcomes.length === 0
    ? printError("none of these faults can be injected on this machine")
    : reportOutcomes(installation.name, outcomes);
}

/** Prints the failures and the table, and writes the counts to the `--out` file, if any. */
function reportOutcomes(server: string, outcomes: readonly FaultOutcome[]): number {
  for (const { fault, wrong } of outcomes) {
    for (const { seed, kind, detail } of wrong) {
      printLine(
        `${kind}: ${detail} (again: --faults ${fault} --seed ${seed.slice("seed ".length)})`,
        1,
      );
    }
  }
  printLine(`${server}\n\n${formatOutcomeTable(outcomes)}`, 0);
  if (values.out !== undefined) {
    const counts = { server, faults: outcomes.map(countFailures) };
    const writeError = writeFileAtomic(values.out, [encodeFaults(counts)]);
    if (writeError !== undefined)
      return printError(`${values.out} cannot be written: ${writeError}`);
  }
  return outcomes.every(({ wrong }) => wrong.length === 0) ? 0 : 1;
}

function isFault(name: string): name is keyof typeof FAULTS {
  return Object.hasOwn(FAULTS, name);
}

function printLine(text: string, status: number): number {
  process.stdout.write(`${text}\n`);
  return status;
}

function printError(text: string): number {
  process.stderr.write(`simulate: ${text}\n`);
  return 2;
}
