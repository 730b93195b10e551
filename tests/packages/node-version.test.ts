import { spawnSync } from "node:child_process";
import { beforeAll, expect, test } from "vitest";
import type { Program } from "../../scripts/programs/bundle.ts";
import { bundlePrograms } from "../../scripts/programs/kept-bundles.ts";

// A Node that is too old for a program is told which one it needs. This Node plays the old one.

const programs: readonly Program[] = ["yichus", "evenly", "race-ledger"];
const sources = {
  yichus: "solver/yichus.mjs",
  evenly: "ledger/evenly.mjs",
  "race-ledger": "examples/ledger-races/race-ledger.mjs",
};
let bundles: ReadonlyMap<Program, string>;
beforeAll(async () => {
  bundles = await bundlePrograms(programs);
});

const asNode = (version: string, file: string) => {
  const old = `Object.defineProperty(process, "versions", { value: { node: "${version}" } });
    Object.defineProperty(process.features, "typescript", { value: false });`;
  const before = `data:text/javascript,${encodeURIComponent(old)}`;
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    ["--import", before, file, "--version"],
    { encoding: "utf8" },
  );
  return { status, stdout, stderr };
};

test.each(programs)("%s says which Node it needs, as sources and as a bundle", (program) => {
  const bundle = bundles.get(program) ?? "";
  for (const [file, version] of [
    [sources[program], "22.9.0"],
    [bundle, "18.20.8"],
  ] as const) {
    expect(asNode(version, file)).toEqual({
      status: 2,
      stdout: "",
      stderr: expect.stringMatching(
        new RegExp(`^${program} needs Node [\\d.]+ or newer, and this is Node ${version}\\.\n$`),
      ),
    });
  }
  // A bundle has no TypeScript in it.
  expect(asNode("20.0.0", bundle)).toMatchObject({ status: 0, stderr: "" });
});
