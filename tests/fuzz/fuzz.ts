import { writeFileAtomic } from "@receipts/disk/write.ts";
import { encodeFuzz } from "@receipts/formats/site/stress-tests.ts";
import { readArguments } from "../../scripts/arguments.ts";
import { type FuzzResult, type FuzzSubject, fuzz } from "./subject.ts";

const usage = `npm run fuzz -- [--runs N] [--seed S] [--only TEXT] [--out FILE]

Tests each fuzzed parser with N generated inputs (default 1000), most of them nearly valid. The same seed
gives the same inputs.

  --only TEXT   only the subjects whose names contain TEXT
  --out FILE    write the counts; the Benchmarks page shows tests/results/fuzz.json

Exit codes: 0 every input gave a result or one clear error; 1 an input did not, and is shown minimized.`;

const { values } = readArguments("fuzz", {
  options: {
    runs: { type: "string", default: "1000" },
    seed: { type: "string", default: "1" },
    only: { type: "string", default: "" },
    out: { type: "string" },
    help: { type: "boolean", short: "h", default: false },
  },
});

const [runs, seed] = [Number(values.runs), Number(values.seed)];
if (values.help) process.stdout.write(`${usage}\n`);
else if (!Number.isSafeInteger(runs) || runs < 1 || !Number.isSafeInteger(seed)) {
  fail("--runs and --seed must be integers.");
} else {
  // Import the subjects last, since this loads every parser.
  const { subjects } = await import("./subjects.ts");
  const selected = subjects.filter(({ name }) => name.includes(values.only));
  const names = subjects.map(({ name }) => name).join(", ");
  if (selected.length === 0)
    fail(`no subject matches ${values.only}. Available subjects: ${names}.`);
  else process.exitCode = await fuzzAll(selected);
}

function fail(message: string): void {
  process.stderr.write(`fuzz: ${message}\n`);
  process.exitCode = 2;
}

async function fuzzAll(selected: readonly FuzzSubject[]): Promise<number> {
  const results: FuzzResult[] = [];
  process.stdout.write(`${formatRow("reader", "inputs", "taken", "refused", "slowest ms")}\n`);
  for (const subject of selected) {
    const result = await fuzz(subject, { runs, seed });
    const { name, taken, refused, slowestMs, failure } = result;
    results.push(result);
    process.stdout.write(`${formatRow(name, taken + refused, taken, refused, slowestMs)}\n`);
    if (failure !== null) process.stdout.write(`  FAILS on ${failure}\n`);
  }
  const failed = results.filter(({ failure }) => failure !== null).length;
  const inputs = results.reduce((sum, each) => sum + each.taken + each.refused, 0);
  process.stdout.write(`${inputs} inputs with seed ${seed}, ${failed} parsers failed\n`);
  const writeError =
    values.out === undefined
      ? undefined
      : writeFileAtomic(values.out, [encodeFuzz({ seed, readers: results })]);
  if (writeError === undefined) return failed === 0 ? 0 : 1;
  process.stderr.write(`fuzz: ${values.out} cannot be written: ${writeError}.\n`);
  return 2;
}

function formatRow(name: string, ...cells: readonly (string | number)[]): string {
  return [name.padEnd(32), ...cells.map((cell) => String(cell).padStart(10))].join(" ");
}
