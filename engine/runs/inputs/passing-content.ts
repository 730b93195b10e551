import type { Run, RunOutput } from "@receipts/formats/engine/manifest.ts";
import { isCredential, isEnvFile } from "../../privacy/credentials.ts";
import { hasDigest, isBlank, isCheckable } from "./digest-keys.ts";

// Decides whether a content passes as a run's accepted file. That is weaker than `hasDigest`, which proves that it is.

type File = Pick<RunOutput, "digest" | "publish">;

/** Returns whether an input passes. A `.env` file with a blank digest may change, because its run's results are compared. */
export function passesAsInput(
  run: Run,
  input: Run["materials"][number] | undefined,
  plain: string,
): boolean {
  if (input === undefined) return false;
  return (isValidBlank(run, input) && isEnvFile(input.name)) || hasDigest(input.digest, plain);
}

/** Returns whether an output passes. One with a blank digest is compared only on a machine that has accepted it. */
export function passesAsOutput(run: Run, output: File | undefined, plain: string): boolean {
  if (output === undefined) return false;
  return (
    (isValidBlank(run, output) && !isCheckable(output.digest)) || hasDigest(output.digest, plain)
  );
}

/** Returns whether a run that every check executes has a secret variable. */
export function hasCheckedCredential({ recorded, environment = [] }: Run): boolean {
  return !recorded && environment.some(isCredential);
}

/** Anyone can edit a manifest, so a blank digest excuses neither a public file, nor a recording, nor a run without secrets. */
function isValidBlank(run: Run, { digest, publish }: File): boolean {
  const hasEnvFile = run.materials.some(({ name }) => isEnvFile(name));
  return (
    isBlank(digest) &&
    publish === "name" &&
    !run.recorded &&
    (hasEnvFile || hasCheckedCredential(run))
  );
}
