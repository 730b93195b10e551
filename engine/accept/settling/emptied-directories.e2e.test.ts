import { existsSync, mkdirSync } from "node:fs";
import { expect, test } from "vitest";
import { nightly } from "../../../tests/support/nightly.ts";
import { inRoot } from "../../project.ts";
import { editScripts, newPipeline, readResult, receipts, untraced } from "../pipeline.testing.ts";

const scripts = { more: "mkdir -p data/sub/deep; echo 2 >data/sub/deep/z", show: "ls data" };
const getState = () => [readResult("show"), existsSync(inRoot("data/sub"))];

test.for([
  [["accept"], {}],
  [["accept more", "accept show"], {}],
  ...nightly([["accept"], untraced]),
] as const)(
  "%j with %j deletes a directory that it created for a dropped output",
  async ([commands, variables]) => {
    await newPipeline(scripts, variables);
    editScripts({ more: "echo 0", show: `ls data # ${"-".repeat(80)}` });
    for (const command of [...commands, "rerun --all"]) await receipts(command);
    expect(getState()).toEqual(["a.csv", false]);
  },
);

test("an emptied directory that a command still names stays", async () => {
  await newPipeline(scripts);
  editScripts({ more: "mkdir -p data/sub" });
  expect(await receipts("accept")).toContain("data/sub is now empty, but show still gets it");
  expect(getState()).toEqual(["a.csv sub", true]);
});

test("the user's own emptied directory stays, and is named when it changes a result", async () => {
  await newPipeline({ more: "echo 0", "show --reads **": scripts.show }, untraced);
  mkdirSync(inRoot("data/sub"));
  editScripts(scripts);
  await receipts("accept");
  editScripts({ more: "echo 0" });
  expect(await receipts("accept")).toContain("data/sub is now empty, and was kept");
  expect(getState()).toEqual(["a.csv", true]);
  expect(await receipts("accept", 1)).toContain("git does not store: data/sub.");
});
