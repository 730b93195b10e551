import { discardsStderr, type Run } from "@receipts/formats/engine/manifest.ts";
import type { Execution } from "./execution.ts";
import type { Content } from "./inputs/content.ts";
import { outputPath } from "./inputs/project-view.ts";
import { valuesOf } from "./inputs/variables.ts";
import type { Surroundings } from "./starting/launch-types.ts";
import type { Program } from "./starting/program.ts";
import { normalized } from "./variation.ts";
import { executeIn } from "./workspace.ts";

/** Executes an observed run with only its declared inputs, and normalizes its outputs. */
export async function executeObserved(
  run: Run,
  program: Program,
  materials: ReadonlyMap<string, Content>,
  surroundings: Surroundings,
): Promise<Execution> {
  const { directories = [], dependencies = [] } = run;
  // A published manifest must not be able to read the variables of whoever audits it.
  const variables = valuesOf(run, surroundings.materialsFolder === undefined ? process.env : {});
  const layout = { files: materials, directories, readOnly: dependencies };
  const outcome = await executeIn(layout, run, program, { surroundings, variables, asUser: false });
  const { exitCode, usage, sandbox, written, accesses, readOnly } = outcome;
  const declared = new Map(run.products.map((each) => [outputPath(run, each), each.name]));
  const products = new Map<string, Buffer>();
  const undeclared: string[] = [];
  for (const [file, bytes] of written) {
    const name = declared.get(file);
    if (name === undefined) undeclared.push(file);
    else products.set(name, normalized(run, bytes));
  }
  // The error output of a failure explains it.
  const isDiscarded = discardsStderr(run) && exitCode === run.exitCode;
  return {
    exitCode,
    stdout: normalized(run, outcome.stdout),
    stderr: isDiscarded ? Buffer.of() : normalized(run, outcome.stderr),
    products,
    undeclared,
    materials,
    usage,
    sandbox,
    traced: { accesses, readOnly },
  };
}
