import type { Run } from "@receipts/formats/engine/manifest.ts";
import { expect, test } from "vitest";
import { createNameTest } from "./named-inputs.ts";

const reader = 'read("pay.json")';
const show: Run = {
  id: "show",
  title: { en: "Show" },
  directory: ".",
  command: ["node", "main.js"],
  exitCode: 0,
  materials: [],
  products: [],
  byproducts: [],
  requires: [],
  pages: [],
};

test.for<[string, Record<string, string>, boolean]>([
  ["./pay", {}, true],
  ["./pay", { "pay.js": "" }, false],
  ["./lib", { "lib.js": reader }, true],
  ["./lib/", { "lib.js": "", "lib/index.js": reader }, true],
  ["./lib", { "lib/index.js": 'require("../load")', "load.js": reader }, true],
  ["./lib", { "lib.js": "", "writer/index.js": reader }, false],
  ["./lib", { "lib/index.js": "", "writer/index.js": reader }, false],
  ["./lib", { "lib.js": '// require("./pay")' }, false],
])("whether require(%j) with %j names pay.json is %s", ([module, others, expected]) => {
  const files = new Map(Object.entries({ "main.js": `require("${module}")`, ...others }));
  const run: Run = {
    ...show,
    materials: [...[...files.keys()].map((name) => ({ name })), { name: "pay.json", from: "pay" }],
  };
  const isNamed = createNameTest(run, (name) => Buffer.from(files.get(name) ?? ""));
  expect(isNamed("pay.json")).toBe(expected);
});
