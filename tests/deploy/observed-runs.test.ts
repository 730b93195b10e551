import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, expect, test } from "vitest";
import { createPathWithBlockedBubblewrap } from "../support/blocked-bubblewrap.ts";
import { includesNightly } from "../support/nightly.ts";
import { copyRepository } from "../support/repository-copy.ts";
import { runReceipts } from "./author-steps.ts";

// This site's observed run. In `author.test.ts`, an author adds another.

const copy = copyRepository("checkout");
afterAll(copy.remove);

const inCopy = (name: string) => path.join(copy.directory, name);
const readInCopy = (name: string) => readFileSync(inCopy(name), "utf8");

if (includesNightly)
  test("the currency conversion reproduces without strace and bubblewrap", () => {
    const environment = { RECEIPTS_TRACE: "0", PATH: createPathWithBlockedBubblewrap() };
    const { status, output } = runReceipts(
      copy,
      ["rerun", "--all", "ledger/conversion"],
      ".",
      environment,
    );
    expect([status, output]).toEqual([0, expect.stringContaining("1 run, 1 good")]);
  });

test("the currency conversion fails when the ledger's own code ignores an exponent", () => {
  const source = "ledger/money/convert.ts";
  writeFileSync(inCopy(source), readInCopy(source).replace("10n ** toExponent", "1n"));
  const { status, output } = runReceipts(copy, ["rerun", "ledger/conversion"]);
  expect([status, output]).toEqual([1, expect.stringContaining("/converted/minor")]);
});
