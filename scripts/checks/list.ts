import { inRoot } from "../paths.ts";

/**
 * TypeScript is installed twice. This native compiler takes a fifth of the time here. The other one provides the API
 * that tools use to read our sources.
 */
export const compilerPath = "node_modules/typescript-native/bin/tsc";

/** With several checkers, each one infers the same schema types again, which doubles the CPU time. */
export const singleCheckerArgs = ["--checkers", "1"];

/** The checks that need no test runner: the tool and its arguments, quickest first. */
export const checks: readonly (readonly [tool: string, ...args: readonly string[]])[] = [
  ["biome", "check", "."],
  ["node", "scripts/deps.ts", "--check"],
  ["node", compilerPath, "--noEmit", "--project", ".", ...singleCheckerArgs],
  // The root tsconfig excludes the site, whose modules use bundler resolution.
  ["node", "scripts/checks/pages.ts"],
  ["knip", "--no-config-hints"],
];

/** Returns the path of a tool: this Node, or a package's program. */
export function resolveTool(tool: string): string {
  return tool === "node" ? process.execPath : inRoot("node_modules", ".bin", tool);
}
