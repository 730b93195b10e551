// Reads the published benchmarks.
import { readFileSync } from "node:fs";
import { listResults } from "./compare.mjs";

export const results = ["published", "admission"].flatMap((name) =>
  listResults(JSON.parse(readFileSync(`../../../bench/results/${name}.json`, "utf8"))),
);

export function getResult(id) {
  const result = results.find((each) => each.id === id);
  if (result === undefined) throw new Error(`${id} was not measured`);
  return result;
}
