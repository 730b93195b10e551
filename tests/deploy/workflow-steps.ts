import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { runShellScript } from "../../scripts/workflow/steps.ts";
import { readWorkflow, type WorkflowStep } from "../../scripts/workflow/workflow-file.ts";

export function getJob(file: string, name: string) {
  const job = readWorkflow(file).workflow.jobs[name];
  if (job === undefined) throw new Error(`${file} has no job ${name}`);
  return job;
}

/** Returns the step of a job whose script contains this text. */
export function findStep(file: string, job: string, text: string): WorkflowStep | undefined {
  return getJob(file, job).steps.find((step) => step.run?.includes(text) === true);
}

/**
 * Returns a function that runs a step's committed script in a directory. Stubs replace the programs that need GitHub or
 * take minutes. Each prints `$ANSWER`, and the function returns their calls.
 */
export function createStepRunner(scratch: string) {
  const callLog = path.join(scratch, "calls.txt");
  const bin = path.join(scratch, "bin");
  const files = path.join(scratch, "files");
  for (const directory of [bin, files]) mkdirSync(directory);
  for (const program of ["npm", "gh", "curl", "sudo", "bwrap", "brew"]) {
    const script = `#!/bin/bash\nprintf '%s\\n' "${program} $*" >> "${callLog}"\nprintf "%s" "$ANSWER"\n`;
    writeFileSync(path.join(bin, program), script, { mode: 0o755 });
  }
  return (
    step: WorkflowStep | undefined,
    directory: string,
    env: Readonly<Record<string, string>> = {},
  ) => {
    if (step?.run === undefined) throw new Error("there is no such step");
    writeFileSync(callLog, "");
    const environment = { PATH: `${bin}:${process.env["PATH"]}`, RUNNER_TEMP: files, ...env };
    const { ok } = runShellScript(step.run, environment, { directory, scratch: files });
    return { ok, calls: readFileSync(callLog, "utf8").trimEnd().split("\n") };
  };
}
