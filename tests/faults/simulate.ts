import { writeWhole } from "@receipts/disk/write.ts";
import { encodeFaults } from "@receipts/formats/site/hard-use.ts";
import { readArguments } from "../../scripts/arguments.ts";
import { listInstallations } from "../../scripts/servers/postgres.ts";
import { FAULTS } from "./all.ts";
import { type Outcome, runFault } from "./run.ts";
import { NotHere } from "./stage.ts";
import { countsOf, tableOf } from "./table.ts";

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
process.exitCode = values.help ? say(usage, 0) : await simulateAll();

async function simulateAll(): Promise<number> {
  const [installation] = await listInstallations();
  if (installation === undefined)
    return complain("PostgreSQL was not found. Install it and try again.");
  const asked = values.faults === "all" ? Object.keys(FAULTS) : values.faults.split(",");
  const known = asked.filter(isFault);
  const unknown = asked.find((name) => !isFault(name));
  if (unknown !== undefined) return complain(`unknown fault "${unknown}".\n${usage}`);
  const seeds =
    values.seed === undefined
      ? Array.from({ length: Number(values.seeds) }, (_, index) => `seed ${index + 1}`)
      : [`seed ${values.seed}`];
  const outcomes: Outcome[] = [];
  for (const name of known) {
    try {
      outcomes.push(await runFault(installation, name, seeds));
    } catch (error) {
      if (!(error instanceof NotHere)) throw error;
      say(`${name} skipped: ${error.message}`, 0);
    }
  }
  return outcomes.length === 0
    ? complain("none of these faults can be injected on this machine")
    : tell(installation.name, outcomes);
}

/** Says what went wrong, shows the table, and writes the file that was asked for. */
function tell(server: string, outcomes: readonly Outcome[]): number {
  for (const { fault, wrong } of outcomes) {
    for (const { seed, how, what } of wrong) {
      say(`${how}: ${what} (again: --faults ${fault} --seed ${seed.slice("seed ".length)})`, 1);
    }
  }
  say(`${server}\n\n${tableOf(outcomes)}`, 0);
  if (values.out !== undefined) {
    const counts = { server, faults: outcomes.map(countsOf) };
    const why = writeWhole(values.out, [encodeFaults(counts)]);
    if (why !== undefined) return complain(`${values.out} cannot be written: ${why}`);
  }
  return outcomes.every(({ wrong }) => wrong.length === 0) ? 0 : 1;
}

function isFault(name: string): name is keyof typeof FAULTS {
  return Object.hasOwn(FAULTS, name);
}

function say(text: string, status: number): number {
  process.stdout.write(`${text}\n`);
  return status;
}

function complain(text: string): number {
  process.stderr.write(`simulate: ${text}\n`);
  return 2;
}
