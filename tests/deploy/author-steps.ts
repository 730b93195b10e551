import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { decodeManifest, encodeManifest } from "@receipts/formats/engine/manifest.ts";
import { sha256 } from "receipts/runs/index.ts";
import { expect } from "vitest";
import { writeBundle } from "../../scripts/programs/bundle-cache.ts";
import { getInheritedEnv, type RepositoryCopy, readFileTree } from "../support/repository-copy.ts";

/** A time zone and a locale that differ from those of the tests. */
export const authorSettings = { TZ: "Pacific/Chatham", LC_ALL: "ja_JP.UTF-8" };

/** Removes all other runs from a copy's manifest, so that a full rerun is quick. */
export function keepOnlyRuns({ directory }: RepositoryCopy, ...ids: readonly string[]): void {
  const file = path.join(directory, "deploy-manifest.json");
  const { runs, ...rest } = decodeManifest(readFileSync(file, "utf8"));
  const keptRuns = runs.filter(({ id }) => ids.includes(id));
  writeFileSync(file, encodeManifest({ ...rest, runs: keptRuns }));
  // These pages have markers of a run that is now gone.
  for (const page of ["README.md", "docs/why.md", "docs/ja/why.md"].map((it) =>
    path.join(directory, it),
  ))
    writeFileSync(page, readFileSync(page, "utf8").replaceAll(/<!-- \/?receipts .*?-->/g, ""));
}

/** Creates the demo `fruit-shelf`, and the post `a-note` that shows its run. */
export function createDemoAndPost(copy: RepositoryCopy): void {
  expect(copy.run("new.ts", "demo", "fruit-shelf")).toMatchObject({ status: 0 });
  expect(copy.run("new.ts", "post", "a-note", "--run", "fruit-shelf/sample")).toMatchObject({
    status: 0,
  });
}

/** Adds a Python script to the demo as the run `fruit-shelf/NAME`, and creates a post that accepts and shows it. */
export function createPythonPost(
  copy: RepositoryCopy,
  name: string,
  { flags, script }: { readonly flags: readonly string[]; readonly script: string },
): void {
  const directory = "content/demos/fruit-shelf";
  writeFileSync(path.join(copy.directory, directory, `${name}.py`), script);
  const args = ["add", `fruit-shelf/${name}`, ...flags, "--", "python3", `${name}.py`];
  const added = runReceipts(copy, args, directory);
  expect(added.status, added.output).toBe(0);
  const { status, output } = copy.run("new.ts", "post", name);
  expect(status, output).toBe(0);
}

/** Runs a copy's `receipts` in one of its directories. */
export function runReceipts(
  copy: RepositoryCopy,
  args: readonly string[],
  directory = ".",
  environment = {},
): ReturnType<RepositoryCopy["run"]> {
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [path.join(copy.directory, "engine/receipts.mjs"), ...args],
    {
      cwd: path.join(copy.directory, directory),
      encoding: "utf8",
      env: { ...getInheritedEnv(), ...environment },
    },
  );
  return { status, output: stdout + stderr };
}

/** Asserts that a copy's runs have used exactly these programs, and that this checkout bundles them identically. */
export async function expectOriginalBundles(
  copy: RepositoryCopy,
  programs: readonly ("yichus" | "evenly")[],
): Promise<void> {
  const originals = path.join(copy.directory, "build/original-programs");
  for (const program of programs) await writeBundle(program, originals);
  const digests = hashBundles(originals);
  expect(digests).not.toEqual([]);
  expect(hashBundles(path.join(copy.directory, "build/programs"))).toEqual(digests);
}

/** Returns the digests of the bundled programs, ignoring package paths and the chunk names that change with them. */
function hashBundles(directory: string): readonly string[] {
  return [...readFileTree(directory)]
    .filter(([name]) => /^(?:evenly|yichus)\b.*\.[cm]js$/.test(name))
    .map(([, text]) =>
      text
        .replaceAll(/(^\/\/ |")[^"\n]{0,300}node_modules\//gm, "$1")
        .replaceAll(/\b(evenly|yichus)-[A-Z0-9]{8}\b/g, "$1"),
    )
    .map((text) => sha256(Buffer.from(text)))
    .sort();
}
