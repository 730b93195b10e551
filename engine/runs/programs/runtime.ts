import { CannotRunError } from "@receipts/command-line/context.ts";
import { mayStartProcesses } from "@receipts/formats/engine/child-processes.ts";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import type { Program } from "./program.ts";

// Bun and Deno imitate Node: `process.versions.node` has a version that is not theirs, and `process.execPath` is not Node.

/** A JavaScript runtime, named like its command. */
type Runtime = { readonly name: string; readonly version: string };

/** Returns the runtime of this process. */
export function getRuntime(): Runtime {
  const name = ["bun", "deno"].find((each) => each in process.versions) ?? "node";
  return { name, version: process.versions[name] ?? "unknown" };
}

/** Returns the version of Node for the record of a build, such as `24.1.0` or `none (bun 1.5.0)`. */
export function describeNode(): string {
  const { name, version } = getRuntime();
  return name === "node" ? version : `none (${name} ${version})`;
}

/** Returns whether a run gets this process's executable as `node`, or records its version. */
export function usesNode(run: Run, { kind }: Program): boolean {
  const hasTool = run.tools?.some(({ name }) => name === "node") ?? false;
  return kind === "node" || hasTool || mayStartProcesses(run);
}

/** Throws unless this process is Node. */
export function requireNode(): void {
  const { name, version } = getRuntime();
  if (name === "node") return;
  throw new CannotRunError(
    `the command needs Node, but receipts was started with ${name} ${version}. Start receipts with Node, as in \`npx --no -- receipts\`.`,
  );
}
