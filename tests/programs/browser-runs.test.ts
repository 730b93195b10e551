import type { Run } from "@receipts/formats/engine/manifest.ts";
import { browserPrograms, findBrowserWorker } from "@receipts/formats/site/browser-runs.ts";
import { evenly } from "evenly/command-line.ts";
import { expect, test } from "vitest";
import { yichus } from "yichus/command-line.ts";

const added: Omit<Run, "command"> = {
  id: "a",
  title: { en: "A" },
  directory: ".",
  exitCode: 0,
  materials: [],
  products: [],
  byproducts: [],
  requires: [],
  pages: [],
  observed: true,
};

test.for<[string, Partial<Run>, string?]>([
  ["yichus admit r.json --state s.csv", {}, "solver"],
  ["evenly verify-ledger --events e.json", {}, "ledger"],
  ["yichus race a.sql", {}],
  ["yichus admit r.json --database=postgres:///a", {}],
  ["evenly balances --data d", {}],
  ["python3 admit", {}],
  ["yichus admit r.json", { requires: ["postgres"] }],
  ["yichus admit r.json", { normalize: ["\\d+"] }],
  ["yichus admit r.json", { materials: [{ name: "r.json", publish: "digest" }] }],
])("the added run %s with %j is repeated by the worker %s", ([line, fields, worker]) => {
  const [program = "", ...args] = line.split(" ");
  expect(findBrowserWorker({ ...added, command: [program, ...args], ...fields })).toBe(worker);
});

test.for([
  [yichus, browserPrograms.yichus],
  [evenly, browserPrograms.evenly],
] as const)(
  "the browser's program has each command that is offered there (%#)",
  ([program, { commands }]) => {
    expect(program.commands.map(({ name }) => name)).toEqual(expect.arrayContaining([...commands]));
  },
);
