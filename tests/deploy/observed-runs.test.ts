import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { decodeManifest } from "@receipts/formats/engine/manifest.ts";
import { afterAll, expect, test } from "vitest";
import { createPathWithBlockedBubblewrap } from "../support/blocked-bubblewrap.ts";
import { includesNightly } from "../support/nightly.ts";
import { copyRepository, getInheritedEnv } from "../support/repository-copy.ts";

// This site's observed run, and the steps before the build with which an author adds another.
// author.test.ts also builds the site.

const copy = copyRepository("checkout");
afterAll(copy.remove);

const inCopy = (name: string) => path.join(copy.directory, name);
const readInCopy = (name: string) => readFileSync(inCopy(name), "utf8");

function runReceipts(args: readonly string[], directory = ".", environment = {}) {
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [inCopy("engine/receipts.mjs"), ...args],
    { cwd: inCopy(directory), encoding: "utf8", env: { ...getInheritedEnv(), ...environment } },
  );
  return { status, output: stdout + stderr };
}

if (includesNightly)
  test("the currency conversion reproduces without strace and bubblewrap", () => {
    const environment = { RECEIPTS_TRACE: "0", PATH: createPathWithBlockedBubblewrap() };
    const { status, output } = runReceipts(
      ["rerun", "--all", "ledger/conversion"],
      ".",
      environment,
    );
    expect([status, output]).toEqual([0, expect.stringContaining("1 run, 1 good")]);
  });

test("the currency conversion fails when the ledger's own code ignores an exponent", () => {
  const source = "ledger/money/convert.ts";
  writeFileSync(inCopy(source), readInCopy(source).replace("10n ** toExponent", "1n"));
  const { status, output } = runReceipts(["rerun", "ledger/conversion"]);
  expect([status, output]).toEqual([1, expect.stringContaining("/converted/minor")]);
});

test("npm run new -- post needs a run, and then accepts and shows the one from receipts add", () => {
  const refused = copy.run("new.ts", "post", "sums");
  expect([refused.status, refused.output]).toEqual([2, expect.stringContaining("receipts add")]);
  expect(existsSync(inCopy("content/posts/en/sums.mdx"))).toBe(false);

  mkdirSync(inCopy("content/demos/sums"));
  writeFileSync(inCopy("content/demos/sums/sum.sh"), "echo total; echo $((40 + 2))\n");
  const args = ["add", "sums/total", "--", "sh", "sum.sh"];
  expect(runReceipts(args, "content/demos/sums")).toMatchObject({ status: 0 });
  expect(copy.run("new.ts", "post", "sums")).toMatchObject({ status: 0 });
  for (const language of ["en", "ja"]) {
    expect(readInCopy(`content/posts/${language}/sums.mdx`)).toContain(
      '<Figure run="sums/total" product="stdout.txt" at="/1" />',
    );
  }
  expect(readInCopy("accepted/sums/total/stdout.txt")).toBe("total\n42\n");
  const { runs } = decodeManifest(readInCopy("deploy-manifest.json"));
  const shownRuns = runs.filter(({ pages }) => pages.includes("blog/sums"));
  expect(shownRuns.map(({ id }) => id)).toEqual(["sums/total"]);
});
