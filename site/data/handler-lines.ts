import type { Run } from "@receipts/formats/engine/manifest.ts";
import { extractExcerpt } from "./excerpt.ts";
import { failBuild } from "./fail-build.ts";
import { readRepositoryFile } from "./repository.ts";

/** Returns the lines in which the transfer handler among a run's inputs changes and writes the balances. */
export function loadHandlerLines(run: Run, where?: string) {
  for (const { name: file } of run.materials) {
    const text = readRepositoryFile(file) ?? "";
    const excerpt = extractExcerpt(text, "now.with_balance(source", "accounts.write(");
    if (excerpt.ok) return { file, ...excerpt.value };
  }
  return failBuild(where, `no input of the run "${run.id}" has the handler of a transfer`);
}
