import type { Run } from "@receipts/formats/engine/manifest.ts";
import type { Observation } from "../runs/discovery/observe.ts";

/** Returns the fix for a varying result of a command that executed evenly, and otherwise an empty string. */
export function formatLedgerAdvice({ command }: Run, { accesses }: Observation): string {
  const files = accesses ? [...accesses.machine, ...accesses.hidden, ...accesses.project] : [];
  const names = [
    ...command,
    ...files.filter(([, { uses }]) => uses.has("execute")).map(([file]) => file),
  ];
  return names.some((name) => /(?:^|[/\s])evenly(?:\.mjs)?(?:\s|$)/.test(name))
    ? "\nA stored evenly ledger has random IDs. Save its commands in a file, one on each line, and pass `--commands FILE`, as in `evenly verify-ledger --commands FILE --book book.json`."
    : "";
}
