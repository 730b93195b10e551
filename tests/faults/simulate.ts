import { command } from "@receipts/command-line/command-table.ts";
import { printError, printLine } from "@receipts/command-line/terminal.ts";
import { writeFileAtomic } from "@receipts/disk/write.ts";
import { encodeFaults } from "@receipts/formats/site/stress-tests.ts";
import packageJson from "../../package.json" with { type: "json" };
import { runAsScript } from "../../scripts/common/run-command.ts";
import { listInstallations } from "../../scripts/servers/postgres.ts";
import { FAULTS } from "./fault-catalog.ts";
import { UnsupportedFaultError } from "./fault-environment.ts";
import { type FaultOutcome, runFault } from "./run.ts";
import { countFailures, formatOutcomeTable } from "./table.ts";

const availableFaults = `${Object.keys(FAULTS).join(", ")}, or all`;

await runAsScript(
  command({
    name: "simulate",
    description:
      "Runs generated ledger workloads on a PostgreSQL server while injecting faults: writers, consumers and relays crash, stall or lose messages. Afterwards no event may be lost or counted twice, verify must find nothing, and rebuild must change nothing.",
    notes: `Exit codes: 0 every seed passed; 1 a seed failed, and is reported; 2 unknown
fault, or this machine cannot run the simulation.`,
    flags: {
      seeds: { valueName: "n", description: "number of seeds to run", default: "1000" },
      seed: { valueName: "seed", description: "run one seed, on a fresh ledger" },
      faults: {
        valueName: "list",
        description: `the faults to inject, separated by commas: ${availableFaults}`,
        default: "disconnect",
      },
      out: {
        valueName: "file",
        description: "write the counts; the Benchmarks page shows tests/results/faults.json",
      },
    },
    run: simulateAll,
  }),
);

type SimulationOptions = {
  readonly seeds: string;
  readonly seed: string | undefined;
  readonly faults: string;
  readonly out: string | undefined;
};

async function simulateAll(options: SimulationOptions): Promise<number> {
  const [installation] = await listInstallations();
  if (installation === undefined)
    return fail("PostgreSQL was not found. Install it and try again.");
  const requestedNames = options.faults === "all" ? Object.keys(FAULTS) : options.faults.split(",");
  const faultNames = requestedNames.filter(isFault);
  const unknownName = requestedNames.find((name) => !isFault(name));
  if (unknownName !== undefined)
    return fail(`unknown fault "${unknownName}". Available faults: ${availableFaults}.`);
  const seeds =
    options.seed === undefined
      ? Array.from({ length: Number(options.seeds) }, (_, index) => `seed ${index + 1}`)
      : [`seed ${options.seed}`];
  const outcomes: FaultOutcome[] = [];
  for (const name of faultNames) {
    try {
      outcomes.push(await runFault(installation, name, seeds));
    } catch (error) {
      if (!(error instanceof UnsupportedFaultError)) throw error;
      printLine(`${name} skipped: ${error.message}`);
    }
  }
  return outcomes.length === 0
    ? fail("none of these faults can be injected on this machine")
    : reportOutcomes(installation.name, outcomes, options.out);
}

/** Prints the failures and the table, and writes the counts to the `--out` file, if any. */
function reportOutcomes(
  server: string,
  outcomes: readonly FaultOutcome[],
  outputPath: string | undefined,
): number {
  for (const { fault, violations } of outcomes) {
    for (const { seed, kind, detail } of violations) {
      printLine(
        `${kind}: ${detail} (again: --faults ${fault} --seed ${seed.slice("seed ".length)})`,
      );
    }
  }
  printLine(`${server}\n\n${formatOutcomeTable(outcomes)}`);
  if (outputPath !== undefined) {
    const counts = { version: packageJson.version, server, faults: outcomes.map(countFailures) };
    const writeError = writeFileAtomic(outputPath, [encodeFaults(counts)]);
    if (writeError !== undefined) return fail(`${outputPath} cannot be written: ${writeError}`);
  }
  return outcomes.every(({ violations }) => violations.length === 0) ? 0 : 1;
}

function isFault(name: string): name is keyof typeof FAULTS {
  return Object.hasOwn(FAULTS, name);
}

function fail(text: string): number {
  printError(`simulate: ${text}`);
  return 2;
}
