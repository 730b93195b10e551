import {
  mayStartProcesses,
  projectRequirements,
} from "@receipts/formats/engine/child-processes.ts";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import type { Environment, Requirements } from "./requirements.ts";
import { checkChildProcesses } from "./starting/launch-with-children.ts";

/** Does some work with all that a run requires. Rejects with `Unavailable` when the machine lacks any of it. */
export async function withRequirements<Result>(
  requirements: Requirements,
  run: Run,
  work: (environment: Environment) => Promise<Result>,
): Promise<Result> {
  if (mayStartProcesses(run)) checkChildProcesses();
  return requirements.provide(projectRequirements(run), work);
}
