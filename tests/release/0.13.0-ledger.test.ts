import { mkdirSync, symlinkSync } from "node:fs";
import path from "node:path";
import { afterAll, expect, test } from "vitest";
import { copyOfFixture } from "./fixture-files.ts";
import { installedPackages, runNode } from "./installed-packages.ts";
import { startPostgres } from "./support.ts";

const installed = installedPackages("evenly");
const server = await startPostgres();
afterAll(server.stop);

test("a program of release 0.13.0 that joins a client and a wrapper, and closes twice, still passes", () => {
  const directory = copyOfFixture("0.13.0/evenly");
  const modules = path.join(directory, "node_modules");
  mkdirSync(modules);
  symlinkSync(installed.directoryOf("evenly"), path.join(modules, "evenly"));
  symlinkSync(path.resolve("node_modules/pg"), path.join(modules, "pg"));
  const { status, stderr } = runNode(["join.mjs", server.url], directory);
  expect(status, stderr).toBe(0);
});
