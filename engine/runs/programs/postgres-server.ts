import type { Run } from "@receipts/formats/engine/manifest.ts";
import { findInstallation } from "@receipts/postgres/installations.ts";
import { root } from "../../project.ts";

/** The name of the tool that stands for the server of a race. Its programs need not be on `PATH`. */
export const serverTool = "PostgreSQL";

/** Returns whether a command has `yichus race`, which starts a server of its own. */
export function startsServer(command: readonly string[]): boolean {
  return /(?<![\w-])yichus\s+race(?![\w-])/.test(command.join(" "));
}

/** Returns whether a run's tools have the server. */
export function needsServer({ tools = [] }: Pick<Run, "tools">): boolean {
  return tools.some(({ name }) => name === serverTool);
}

/** Returns the version of the server that a race finds in a run, which gets `POSTGRES_BINDIR` only on request. */
export function findServerVersion(): string | undefined {
  const env = { PATH: process.env["PATH"] };
  const installation =
    findInstallation({ env, root: "/", projectDirectories: [root] }) ?? findInstallation();
  return /\d+(?:\.\d+)*/.exec(installation?.name ?? "")?.[0];
}
