import { inRoot } from "../paths.ts";

/**
 * TypeScript twice: this native compiler takes a fifth of the time here, and the other is the one that has
 * an interface for the tools that read our sources through it.
 */
export const compiler = "node_modules/typescript-native/bin/tsc";

/** Several checkers each work out the same schema types again, which doubles the processor time. */
export const oneChecker = ["--checkers", "1"];

/** The checks that need no test runner: the tool and its arguments, quickest first. */
export const checks: readonly (readonly [tool: string, ...args: readonly string[]])[] = [
  ["biome", "check", "."],
  ["node", "scripts/deps.ts", "--check"],
  ["node", compiler, "--noEmit", "--project", ".", ...oneChecker],
  // The root configuration leaves the site out, since its modules resolve as a bundler does it.
  ["node", "scripts/checks/pages.ts"],
  ["knip", "--no-config-hints"],
];

/** Returns the path of a tool: this Node, or a package's program. */
export function programOf(tool: string): string {
  return tool === "node" ? process.execPath : inRoot("node_modules", ".bin", tool);
}
