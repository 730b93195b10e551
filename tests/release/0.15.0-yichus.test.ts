import { symlinkSync } from "node:fs";
import path from "node:path";
import { buildSync } from "esbuild";
import { afterAll, test } from "vitest";
import { copyOfFixture } from "./fixture-files.ts";
import { compile, expectSuccess, installedPackages, runNode } from "./installed-packages.ts";
import { startPostgres } from "./support.ts";

const installed = installedPackages("yichus", "evenly");
const server = await startPostgres();
afterAll(server.stop);

function compileFixture(name: string, extension: "mts" | "cts"): string {
  const directory = copyOfFixture("0.15.0/yichus");
  symlinkSync(path.dirname(installed.directoryOf("yichus")), path.join(directory, "node_modules"));
  expectSuccess(compile(directory, name, extension));
  return directory;
}

test("a race with the options signal and first of release 0.15.0 compiles and passes", () => {
  expectSuccess(runNode(["race.mjs"], compileFixture("race", "mts")));
});

test("a CommonJS service of release 0.15.0 runs with require, without require(esm) as in Jest, and as a bundle", () => {
  const directory = compileFixture("service", "cts");
  server.psql(`create table accounts (account text primary key, balance int not null);
    insert into accounts values ('ann', 100), ('bo', 0)`);
  const run = (...args: string[]) => expectSuccess(runNode(args, directory));
  run("service.cjs", server.url, "first", "shared");
  run("--no-experimental-require-module", "service.cjs", server.url, "second");
  buildSync({
    absWorkingDir: directory,
    entryPoints: ["service.cjs"],
    bundle: true,
    platform: "node",
    outfile: "bundle.cjs",
    logLevel: "error",
  });
  run("bundle.cjs", server.url, "third", "evenly");
});
