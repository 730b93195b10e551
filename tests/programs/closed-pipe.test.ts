import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { nightly } from "../support/nightly.ts";

const admission = "content/demos/admission";
const sources = "ledger.bosatsu ledger.spec.bosatsu ledger_handlers.bosatsu";
const node = process.execPath;

test.each<readonly [string, string]>([
  [
    "yichus",
    `cd ${admission} && "${node}" ../../../solver/main.ts admit ${sources} --batch batch-sample.json --format json`,
  ],
  ...nightly([
    "evenly",
    `"${node}" --import=./tests/support/with-empty-cluster.ts ledger/main.ts export --to csv --events content/demos/ledger/kyoto/events.json`,
  ]),
  ["a script", `"${node}" scripts/rerun.ts --help`],
])("%s exits cleanly when the reader of its stdout closes the pipe early", (_, command) => {
  const { status, stderr } = spawnSync(
    "bash",
    ["-o", "pipefail", "-c", `(${command}) | head -c 1`],
    {
      encoding: "utf8",
    },
  );
  expect([status, stderr]).toEqual([0, ""]);
});
