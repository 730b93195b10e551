import { existsSync } from "node:fs";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { quoteArgument } from "@receipts/formats/text/quote-argument.ts";
import { inRoot } from "../../project.ts";

/** Returns the shell command that repeats a run from the project root. */
export function formatCommand({ directory, command }: Run): string {
  const [name] = command;
  const isNpmBinary = existsSync(inRoot("node_modules", ".bin", name));
  const commandLine = `${isNpmBinary ? "npx --no -- " : ""}${command.map(quoteArgument).join(" ")}`;
  return directory === "." ? commandLine : `cd ${quoteArgument(directory)} && ${commandLine}`;
}
