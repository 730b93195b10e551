import { expect, test } from "vitest";
import { formatUnshownWarning } from "./unshown-runs.ts";

const runs = [
  { id: "fetch", materials: [] },
  { id: "clean", materials: [{ name: "raw.csv", from: "fetch" }] },
  { id: "plot", materials: [{ name: "clean.csv", from: "clean" }] },
  { id: "draft", materials: [{ name: "clean.csv", from: "clean" }] },
];

test.for([
  [["plot", "draft"], /^none$/],
  [["plot"], /^No page shows the run draft, but .* receipts remove draft$/],
  [["fetch"], /^No page shows the runs clean, plot, draft, but .* receipts remove ID$/],
] as const)("the warning about runs that no page shows, if pages show %j", ([shown, expected]) => {
  expect(formatUnshownWarning(runs, new Set(shown)) ?? "none").toMatch(expected);
});
