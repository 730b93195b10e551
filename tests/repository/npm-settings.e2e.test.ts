import { execFileSync } from "node:child_process";
import { once } from "node:events";
import fs from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { runScript } from "../packages/pages-runner.ts";

// Our lock files have no download addresses, so npm looks each one up in the registry's list of versions. With
// `prefer-offline`, it accepts a cached list of any age, and fails with ETARGET if the locked version is newer.

const scratch = fs.mkdtempSync(path.join(tmpdir(), "npm-settings-"));
const settingsFiles = execFileSync("git", ["ls-files", "*.npmrc"], { encoding: "utf8" })
  .trimEnd()
  .split("\n");

/** The archives of the package `sample`, by version. */
const archives = new Map<string, Buffer>();
const registry = createServer(({ url = "" }, response) => {
  const versions = [...archives.keys()].map((version) => [
    version,
    { name: "sample", version, dist: { tarball: `${getOrigin()}/${version}` } },
  ]);
  const list = JSON.stringify({ name: "sample", versions: Object.fromEntries(versions) });
  response.end(archives.get(url.slice(1)) ?? list);
});
const oldCache = path.join(scratch, "old-cache");

beforeAll(async () => {
  await once(registry.listen(0, "127.0.0.1"), "listening");
  publish("1.0.0");
  await installLocked("1.0.0", "", oldCache);
  publish("1.0.1");
});
afterAll(() => {
  registry.close();
  fs.rmSync(scratch, { recursive: true });
});

test.for(["the tests' environment", ...settingsFiles])(
  "npm ci with the settings of %s installs a version that is newer than its cache",
  async (source) => {
    const cache = fs.mkdtempSync(path.join(scratch, "cache-"));
    fs.cpSync(oldCache, cache, { recursive: true });
    const settings = settingsFiles.includes(source) ? fs.readFileSync(source, "utf8") : "";
    expect(await installLocked("1.0.1", settings, cache)).toBe("1.0.1");
  },
);

function getOrigin(): string {
  return `http://127.0.0.1:${(registry.address() as AddressInfo).port}`;
}

function publish(version: string): void {
  const cwd = fs.mkdtempSync(path.join(scratch, "package-"));
  fs.writeFileSync(path.join(cwd, "package.json"), JSON.stringify({ name: "sample", version }));
  archives.set(version, execFileSync("tar", ["-czf", "-", "./package.json"], { cwd }));
}

/** Installs a project whose lock file pins a version of `sample`, and returns the version that it got. */
async function installLocked(version: string, settings: string, cache: string): Promise<string> {
  const project = fs.mkdtempSync(path.join(scratch, "project-"));
  const manifest = { dependencies: { sample: version } };
  const packages = { "": manifest, "node_modules/sample": { version } };
  const files = {
    ".npmrc": settings,
    "package.json": JSON.stringify(manifest),
    "package-lock.json": JSON.stringify({ lockfileVersion: 3, packages }),
  };
  for (const [name, text] of Object.entries(files))
    fs.writeFileSync(path.join(project, name), text);
  const script = 'npm ci --registry "$origin" --noproxy 127.0.0.1 --cache "$cache"';
  await runScript(project, script, { origin: getOrigin(), cache });
  const installed = path.join(project, "node_modules/sample/package.json");
  return JSON.parse(fs.readFileSync(installed, "utf8")).version;
}
