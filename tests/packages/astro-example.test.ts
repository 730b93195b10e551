import { execFileSync, spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import semver from "semver";
import { afterAll, beforeAll, expect, test } from "vitest";
import { astroPackage } from "../../scripts/pack/astro-package.ts";
import { enginePackage } from "../../scripts/pack/engine-package.ts";
import { inRoot } from "../../scripts/paths.ts";

// The example, in a folder outside of the repository, with the engine and the integration from their packages.

let folder = "";
beforeAll(async () => {
  folder = mkdtempSync(path.join(tmpdir(), "astro-example-"));
  cpSync(inRoot("examples", "astro"), folder, {
    recursive: true,
    filter: (file) => !/\/(node_modules|dist|artifacts|\.receipts|\.astro)$/.test(file),
  });
  writeFileSync(path.join(folder, "receipts-astro.tgz"), (await astroPackage()).bytes);
  writeFileSync(path.join(folder, "receipts.tgz"), (await enginePackage()).bytes);
  // Astro is the one that is installed here: the example locks nothing, so a registry would give others each day.
  const { dependencies, ...rest } = manifestIn(folder);
  writeFileSync(path.join(folder, "package.json"), JSON.stringify(rest));
  const options = ["--offline", "--legacy-peer-deps", "--no-audit", "--no-fund"];
  const args = ["install", ...options, "./receipts.tgz", "./receipts-astro.tgz"];
  execFileSync("npm", args, { cwd: folder, stdio: "ignore" });
  for (const [name, version] of Object.entries(dependencies)) {
    expect(manifestIn(inRoot("node_modules", name)).version, name).toBe(version);
    mkdirSync(path.dirname(installed(name)), { recursive: true });
    symlinkSync(inRoot("node_modules", name), installed(name));
  }
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const installed = (name: string) => path.join(folder, "node_modules", name);
const manifestIn = (home: string) =>
  JSON.parse(readFileSync(path.join(home, "package.json"), "utf8"));

test("has each package that the integration asks to stand beside", () => {
  const asked = Object.entries<string>(manifestIn(installed("@receipts/astro")).peerDependencies);
  const met = asked.filter(([name, range]) =>
    semver.satisfies(manifestIn(installed(name)).version, range),
  );
  expect(met.map(([name]) => name)).toEqual(["astro", "receipts"]);
  expect(met).toEqual(asked);
});

function build() {
  const bin = installed("astro/bin/astro.mjs");
  // Of the test runner's own variables, Astro would take some for its own.
  const { PATH, HOME, NODE_COMPILE_CACHE } = process.env;
  const env = { PATH, HOME, NODE_COMPILE_CACHE, ASTRO_TELEMETRY_DISABLED: "1" };
  const options = { cwd: folder, encoding: "utf8", env } as const;
  const { status, stdout, stderr } = spawnSync(process.execPath, [bin, "build"], options);
  return { status, said: `${stdout}${stderr}` };
}

const built = (name: string) => readFileSync(path.join(folder, "dist", name));

test("shows what the script wrote, and stops at a result that was not accepted", () => {
  expect(build()).toMatchObject({ status: 0, said: expect.stringContaining("1 run, 1 good") });
  const page = built("index.html").toString();
  const { gravity } = JSON.parse(
    built("receipts/artifacts/pendulum/gravity/summary.json").toString(),
  );
  expect(page).toContain(`>${gravity}</a> m/s²`);
  const picture = built("receipts/artifacts/pendulum/gravity/gravity.svg");
  expect(page).toContain(createHash("sha256").update(picture).digest("hex"));
  expect(page).not.toContain("<script");
  const folderOf = path.join(folder, "dist", "receipts");
  const audit = spawnSync(process.execPath, [path.join(folderOf, "audit.mjs"), folderOf]);
  expect(audit.status).toBe(0);

  const swings = path.join(folder, "swings.csv");
  writeFileSync(swings, readFileSync(swings, "utf8").replace("20,10,9.0", "20,10,9.4"));
  expect(build()).toMatchObject({
    status: 1,
    said: expect.stringContaining(`/gravity: ${gravity} → `),
  });
});
