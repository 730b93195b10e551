import { command } from "@receipts/command-line/command-table.ts";
import { CannotRunError } from "@receipts/command-line/context.ts";
import { writeFileAtomic } from "@receipts/disk/write.ts";
import { encodeFuzz } from "@receipts/formats/site/stress-tests.ts";
import packageJson from "../../package.json" with { type: "json" };
import { runAsScript } from "../../scripts/common/run-command.ts";
import { type FuzzResult, type FuzzSubject, fuzz } from "./subject.ts";

await runAsScript(
  command({
    name: "fuzz",
    description: "Tests each fuzzed parser with generated inputs, most of them nearly valid.",
    notes: `Exit codes: 0 every input gave a result or one clear error; 1 an input did not,
and is shown minimized.`,
    flags: {
      runs: { valueName: "n", description: "number of inputs per parser", default: "1000" },
      seed: { valueName: "seed", description: "the same seed gives the same inputs", default: "1" },
      only: {
        valueName: "text",
        description: "only the subjects whose names contain this text",
        many: "repeated",
      },
      out: {
        valueName: "file",
        description: "write the counts; the Benchmarks page shows tests/results/fuzz.json",
      },
    },
    run: ({ runs, seed, only, out }) =>
      fuzzMatching(only, { runs: Number(runs), seed: Number(seed), out }),
  }),
);

type FuzzOptions = {
  readonly runs: number;
  readonly seed: number;
  readonly out: string | undefined;
};

async function fuzzMatching(only: readonly string[], options: FuzzOptions): Promise<number> {
  const { runs, seed } = options;
  if (!Number.isSafeInteger(runs) || runs < 1 || !Number.isSafeInteger(seed))
    throw new CannotRunError("--runs and --seed must be integers.");
  // Import the subjects last, since this loads every parser.
  const { subjects } = await import("./subjects.ts");
  const selected = subjects.filter(
    ({ name }) => only.length === 0 || only.some((text) => name.includes(text)),
  );
  const unmatched = only.find((text) => !selected.some(({ name }) => name.includes(text)));
  if (unmatched === undefined) return fuzzAll(selected, options);
  const names = subjects.map(({ name }) => name).join(", ");
  throw new CannotRunError(`no subject matches ${unmatched}. Available subjects: ${names}.`);
}

async function fuzzAll(
  selected: readonly FuzzSubject[],
  { runs, seed, out: outputPath }: FuzzOptions,
): Promise<number> {
  const results: FuzzResult[] = [];
  process.stdout.write(`${formatRow("reader", "inputs", "taken", "refused", "slowest ms")}\n`);
  for (const subject of selected) {
    const result = await fuzz(subject, { runs, seed });
    const { name, taken: acceptedCount, refused: rejectedCount, slowestMs, failure } = result;
    results.push(result);
    process.stdout.write(
      `${formatRow(name, acceptedCount + rejectedCount, acceptedCount, rejectedCount, slowestMs)}\n`,
    );
    if (failure !== null) process.stdout.write(`  FAILS on ${failure}\n`);
  }
  const failed = results.filter(({ failure }) => failure !== null).length;
  const inputs = results.reduce((sum, result) => sum + result.taken + result.refused, 0);
  process.stdout.write(`${inputs} inputs with seed ${seed}, ${failed} parsers failed\n`);
  const writeError =
    outputPath === undefined
      ? undefined
      : writeFileAtomic(outputPath, [
          encodeFuzz({ version: packageJson.version, seed, readers: results }),
        ]);
  if (writeError === undefined) return failed === 0 ? 0 : 1;
  throw new CannotRunError(`${outputPath} cannot be written: ${writeError}.`);
}

function formatRow(name: string, ...cells: readonly (string | number)[]): string {
  return [name.padEnd(32), ...cells.map((cell) => String(cell).padStart(10))].join(" ");
}
