import { command } from "@receipts/command-line/command-table.ts";
import { printError, printLine } from "@receipts/command-line/terminal.ts";
import { failure, type Result, success } from "@receipts/formats/result.ts";
import { runAsScript } from "./common/run-command.ts";
import {
  checkScore,
  countMutants,
  findUnknownTitles,
  formatOutcome,
  type MutationOutcome,
} from "./mutation/outcome.ts";
import { countLines, digestInputs, saveOutcome } from "./mutation/results.ts";
import { runStryker } from "./mutation/stryker.ts";
import { type LoadedTarget, loadTarget, mutationTargets } from "./mutation/targets.ts";

const names = mutationTargets.map(({ name }) => name);

await runAsScript(
  command({
    name: "mutation",
    description:
      "Runs mutation tests with Stryker: applies one small change (a mutant) at a time to a target and checks that its tests fail. The counts are written to scripts/mutation/results.json, and the reports to build/mutation/. Stryker is installed on first use.",
    notes: `Exit codes: 0 at least 90% of each target's mutants are detected; 1 otherwise;
2 a test fails without any mutant, or scripts/mutation/targets.ts names a test
that does not exist.`,
    operands: {
      targets: {
        valueName: "target",
        description: `${names.join(", ")} (default: all)`,
        isOptional: true,
        isVariadic: true,
      },
    },
    run: ({ targets }) => testTargets(targets),
  }),
);

function testTargets(requested: readonly string[]): number {
  const unknownNames = requested.filter((name) => !names.includes(name));
  if (unknownNames.length > 0) {
    printError(
      `mutation: unknown target ${unknownNames.join(", ")}. Available targets: ${names.join(", ")}.`,
    );
    return 2;
  }
  let status = 0;
  for (const target of (requested.length === 0 ? names : requested).map(loadTarget)) {
    // The files may be edited while Stryker tests its copy of them.
    const digests = digestInputs(target);
    const lines = countLines(target);
    const result = testTarget(target);
    if (!result.ok) {
      printError(`mutation: ${result.error}.`);
      return 2;
    }
    printLine(formatOutcome(result.value));
    saveOutcome(result.value, digests, lines);
    const problem = checkScore(result.value);
    if (problem === undefined) continue;
    printError(problem);
    status = 1;
  }
  return status;
}

/** Tests every mutant of a target. Returns an error message if the mutants cannot be counted. */
function testTarget(target: LoadedTarget): Result<MutationOutcome, string> {
  const report = runStryker(target);
  if (!report.ok) return report;
  const unknownTitles = findUnknownTitles(target.skipped, report.value).map((title) =>
    JSON.stringify(title),
  );
  if (unknownTitles.length === 0) return success(countMutants(target.name, report.value));
  return failure(
    `${target.name} has no test called ${unknownTitles.join(" or ")}: update scripts/mutation/targets.ts`,
  );
}
