import { hash } from "node:crypto";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { expect, test } from "vitest";
import { listPublishedArchives, listUsedTools } from "./tool-archives.ts";

const run: Run = {
  id: "a",
  title: { en: "A" },
  directory: ".",
  command: ["yichus", "admit"],
  exitCode: 0,
  materials: [],
  products: [],
  byproducts: [],
  requires: [],
  pages: [],
  tools: [{ name: "yichus", version: "0.18" }],
  dependencies: ["web/node_modules"],
};
const toLock = (archive: string) =>
  JSON.stringify({
    packages: {
      "node_modules/yichus": { integrity: `sha512-${hash("sha512", archive, "base64")}` },
    },
  });
const project = {
  "web/package.json":
    '{"dependencies": {"yichus": "file:../y.tgz", "evenly": "file:../y.tgz", "mine": "file:../y.tgz"}}',
  "web/node_modules/yichus/package.json": '{"version": "0.18.0"}',
  "web/node_modules/evenly/package.json": '{"version": "0.18.0"}',
  "web/node_modules/mine/package.json": '{"version": "1.0.0"}',
  "web/node_modules/.package-lock.json": toLock("archive"),
  "y.tgz": "archive",
};

test.for<[string, Partial<Run>, Record<string, string | undefined>, string]>([
  ["installed from an archive", {}, {}, "yichus 0.18.0 tools/yichus.tgz"],
  [
    "started by a shell",
    { command: ["sh", "-c", "cd a && yichus admit"], tools: [] },
    {},
    "yichus 0.18.0 tools/yichus.tgz",
  ],
  ["whose archive was replaced", {}, { "y.tgz": "another" }, "yichus 0.18.0 undefined"],
  ["whose archive was deleted", {}, { "y.tgz": undefined }, "yichus 0.18.0 undefined"],
  ["installed outside the project", { dependencies: [] }, {}, "yichus 0.18 undefined"],
  ["of the author's own", { command: ["mine"], tools: [] }, {}, ""],
])("a program %s is offered to readers as far as possible", ([, fields, changes, expected]) => {
  const files = new Map(Object.entries<string | undefined>({ ...project, ...changes }));
  const read = (name: string) => {
    const text = files.get(name);
    return text === undefined ? undefined : Buffer.from(text);
  };
  const tools = listUsedTools({ ...run, ...fields }, read);
  expect(
    tools.map(({ name, version, archive }) => `${name} ${version} ${archive?.file}`).join(),
  ).toBe(expected);
});

test.for([
  ["file:../y.tgz", "tools/receipts.tgz,tools/yichus.tgz"],
  ["github:owner/receipts", "tools/yichus.tgz"],
] as const)("a project that has receipts from %s publishes %s", ([source, expected]) => {
  const files = new Map(
    Object.entries({
      ...project,
      "web/package.json": `{"dependencies": {"yichus": "file:../y.tgz", "receipts": "${source}"}}`,
      "web/node_modules/receipts/package.json": '{"version": "0.19.0"}',
    }),
  );
  const read = (name: string) => (files.has(name) ? Buffer.from(files.get(name) ?? "") : undefined);
  const archives = listPublishedArchives([run, run], "/project", read, "/project/web");
  expect(archives.map(({ file }) => file).join()).toBe(expected);
});
