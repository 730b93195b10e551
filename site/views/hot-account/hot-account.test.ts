import { readFileSync } from "node:fs";
import { renderHtml } from "@receipts/markup/html.ts";
import { expect, test } from "vitest";
import { hotAccountMessages } from "../../i18n/en/hot-account.ts";
import { runCommand } from "../../workers/run-command.ts";
import {
  formatPayoutBatch,
  type PayoutOutcome,
  type PayoutSettings,
  runWithLocks,
  toBatchOutcomes,
} from "./payouts.ts";
import { renderSummary } from "./timeline.ts";

const program = new URL("../../../content/demos/payouts/payouts.bosatsu", import.meta.url);

// biome-ignore format: one case per line
test.for([
  [1, 80, "1 round All 8 commit together.", "1 round All 8 commit together."],
  [2, 20, "2 rounds 1 waits for the lock on A. All 8 commit.", "1 round All 8 commit together."],
  [8, 20, "8 rounds 7 wait for the lock on A. All 8 commit.", "1 round All 8 commit together."],
  [8, 30, "6 rounds 7 wait for the lock on A. 6 of 8 commit, and 2 are refused.", "1 round 6 of 8 commit together, and 2 are deferred."],
  [5, 50, "4 rounds 4 wait for the lock on A. 7 of 8 commit, and 1 is refused.", "1 round 7 of 8 commit together, and 1 is deferred."],
] as const)("if A pays %d transfers of %d, locks and the solver commit the same ones", async ([hotCount, amount, ...summaries]) => {
  const locks = runWithLocks({ hotCount, amount }, 200);
  const batch = await solve({ hotCount, amount });
  const isCommitted = ({ tag }: PayoutOutcome) => tag === "committed";
  expect(locks.map(isCommitted)).toEqual(batch.map(isCommitted));
  expect([locks, batch].map(summarize)).toEqual(summaries);
});

test("a verdict that is neither an admission nor a deferral is not drawn as one", async () => {
  await expect(solve({ hotCount: 1, amount: 0 })).rejects.toThrow("p1 is refused");
});

async function solve(settings: PayoutSettings): Promise<readonly PayoutOutcome[]> {
  const files = [
    { name: "payouts.bosatsu", text: readFileSync(program, "utf8") },
    { name: "batch.json", text: formatPayoutBatch(settings) },
  ];
  const args = ["admit", "payouts.bosatsu", "--batch", "batch.json", "--format", "json"];
  const { stdout } = await runCommand({ args, files }, () => undefined);
  return toBatchOutcomes(JSON.parse(stdout));
}

function summarize(outcomes: readonly PayoutOutcome[]): string {
  return renderHtml(renderSummary(outcomes, hotAccountMessages.en)).replaceAll(/<.*?>/g, "");
}
