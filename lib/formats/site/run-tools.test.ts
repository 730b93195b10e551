import { expect, test } from "vitest";
import type { Run } from "../engine/manifest.ts";
import { listArchivePackages } from "./downloads.ts";
import { listMachineTools } from "./run-tools.ts";

const declared: Run = {
  id: "demo/one",
  title: { en: "One" },
  directory: ".",
  command: ["python3"],
  exitCode: 0,
  materials: [],
  products: [],
  byproducts: [],
  requires: [],
  pages: [],
};
const python = { name: "python3", version: "3.11" };

test.for<[Partial<Run>, readonly object[]]>([
  [{ tools: [python, { name: "dot", version: "any" }] }, [python, { name: "dot" }]],
  [{ command: ["sh"], tools: [python] }, [{ name: "sh" }, python]],
  [{ command: ["./plot.py"] }, []],
  [{ command: ["yichus"], tools: [{ name: "yichus", version: "0.4" }] }, []],
])("a run with %j needs %j from the machine", ([fields, tools]) => {
  expect(listMachineTools({ ...declared, ...fields })).toEqual(tools);
});

const receipts = "programs/receipts.tgz";

test.for<[Partial<Run>, readonly string[] | undefined]>([
  [{ command: ["yichus"] }, ["programs/yichus.tgz"]],
  [{ command: ["race-ledger"] }, ["archives/site-audit.tgz"]],
  [{}, undefined],
  [{ observed: true }, [receipts]],
  [{ observed: true, command: ["yichus"] }, [receipts, "programs/yichus.tgz"]],
  [{ observed: true, command: ["convert-money"] }, [receipts, "archives/site-audit.tgz"]],
  [{ observed: true, dependencies: [".venv"] }, undefined],
  [{ observed: true, environment: [{ name: "TOKEN" }] }, undefined],
  [{ observed: true, requires: ["postgres"] }, undefined],
])("the archive of a run with %j needs the packages %j", ([fields, packages]) => {
  expect(listArchivePackages({ ...declared, ...fields })).toEqual(packages);
});
