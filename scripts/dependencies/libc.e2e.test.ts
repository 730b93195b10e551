import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { afterAll, expect, test } from "vitest";
import { inRoot } from "../common/paths.ts";

// The optional packages that contain executables are built for glibc, although their own package.json files do not
// declare that. These tests check that our lock file restricts them to glibc.

const directory = mkdtempSync(path.join(os.tmpdir(), "receipts-machine-"));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

const readJson = (file: string) => JSON.parse(readFileSync(inRoot(file), "utf8"));
const { optionalDependencies } = readJson("scripts/dependencies/machine/package.json");
const { lockfileVersion, packages } = readJson("package-lock.json");

test.for([
  ["glibc", Object.keys(optionalDependencies).length],
  ["musl", 0],
] as const)(
  "with the C library %s, npm installs %i of the packaged executables",
  ([libc, count]) => {
    const project = { name: "machine", version: "1.0.0", optionalDependencies };
    const entries = Object.keys(optionalDependencies).map((name) => `node_modules/${name}`);
    const lock = {
      name: "machine",
      version: "1.0.0",
      lockfileVersion,
      requires: true,
      packages: { "": project, ...Object.fromEntries(entries.map((key) => [key, packages[key]])) },
    };
    writeFileSync(path.join(directory, "package.json"), JSON.stringify(project));
    writeFileSync(path.join(directory, "package-lock.json"), JSON.stringify(lock));
    const machine = ["--os=linux", "--cpu=x64", `--libc=${libc}`];
    const { status, stdout, stderr } = spawnSync(
      "npm",
      ["ci", "--dry-run", "--offline", ...machine],
      { cwd: directory, encoding: "utf8" },
    );
    expect(status, stderr).toBe(0);
    expect(stdout.match(/^add /gm) ?? []).toHaveLength(count);
  },
);
