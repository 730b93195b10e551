import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import type { InputContent } from "../../inputs/content.ts";

/** A run's inputs, by name. */
export type InputContents = ReadonlyMap<string, InputContent>;

const cellStart = /^(?=# %% (?:cell|value) \d+(?: may fail)?$)/m;

/** Returns the path of a Python notebook's script. */
export function getCellScript({ directory, command }: Run): string {
  return path.posix.join(directory, command.at(-1) ?? "");
}

/** Counts the cells and inline values above the first edited one. The last one always counts as edited. */
export function countSameCells(run: Run, before: InputContents, after: InputContents): number {
  const split = (inputs: InputContents) => String(inputs.get(getCellScript(run))).split(cellStart);
  const [old, cells] = [split(before), split(after)];
  return cells.findIndex((cell, at) => cell !== old[at] || at === cells.length - 1);
}
