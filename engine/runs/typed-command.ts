import { existsSync } from "node:fs";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { inRoot } from "../project.ts";

/** Returns what a person types to run a row: where to stand, and the command. */
export function typedCommand({ directory, command }: Run): string {
  const [name] = command;
  const isOfNpm = existsSync(inRoot("node_modules", ".bin", name));
  const typed = `${isOfNpm ? "npx --no -- " : ""}${command.map(quoted).join(" ")}`;
  return directory === "." ? typed : `cd ${quoted(directory)} && ${typed}`;
}

/** Returns an argument as a shell reads it back. */
function quoted(argument: string): string {
  if (/^[\w@%+=:,./-]+$/.test(argument)) return argument;
  return `'${argument.replaceAll("'", "'\\''")}'`;
}
