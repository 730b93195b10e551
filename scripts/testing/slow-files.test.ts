import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { createVitest } from "vitest/node";
import { root } from "../common/paths.ts";
import { slowFiles } from "./slow-files.ts";

test("the end-to-end set starts with the tests of receipts and yichus, and then the slow files in the listed order", async () => {
  const vitest = await createVitest({ root, project: ["e2e"], watch: false });
  onTestFinished(() => vitest.close());
  const sequencer = new vitest.config.sequence.sequencer(vitest);
  const files = await sequencer.sort(await vitest.globTestSpecifications());
  const names = files.map(({ moduleId }) => path.relative(root, moduleId));
  const early = names.filter((name) => /^(?:engine|race|solver)\//.test(name));
  expect(early).not.toEqual([]);
  expect(names.slice(0, early.length + slowFiles.length)).toEqual([...early, ...slowFiles]);
});
