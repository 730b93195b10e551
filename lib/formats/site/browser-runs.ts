import type { Run } from "../engine/manifest.ts";

/** The commands that each worker of the site has, and the options with which they would need a shell. */
export const browserPrograms = {
  yichus: {
    worker: "solver",
    commands: ["admit", "check", "eval", "interleave", "test", "verify-certificate"],
    shellOptions: ["--database", "--encoding"],
  },
  evenly: {
    worker: "ledger",
    commands: ["attempt", "balances", "heads", "rebuild-balances", "settle-up", "verify-ledger"],
    shellOptions: ["--database", "--data", "--encoding"],
  },
} as const;

/**
 * Returns the worker that can repeat a run in a reader's browser, if there is one. A run that is declared by hand names
 * it. For a run from `receipts add`, it follows from the command.
 */
export function findBrowserWorker(run: Run): string | undefined {
  if (run.browser !== undefined || !run.observed) return run.browser?.worker;
  const [name, command = "", ...args] = run.command;
  if (name !== "yichus" && name !== "evenly") return undefined;
  const { worker, commands, shellOptions } = browserPrograms[name];
  const options = args.map((arg) => arg.replace(/=.*/s, ""));
  const needsShell = shellOptions.some((option) => options.includes(option));
  const hasConditions = [
    run.recorded,
    run.normalize,
    run.tolerance,
    run.environment,
    run.links,
    run.modifiedInputs,
    run.temporary,
  ].some(Boolean);
  const isPublic = [...run.materials, ...run.products].every(
    ({ publish = "content" }) => publish === "content",
  );
  const isRepeatable = run.requires.length === 0 && isPublic && !hasConditions && !needsShell;
  return isRepeatable && commands.some((each) => each === command) ? worker : undefined;
}
