import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { createVitest } from "vitest/node";
import { root } from "../common/paths.ts";
import { slowFiles } from "./slow-files.ts";

test("the end-to-end set starts with the slow files, in the listed order", async () => {
  const vitest = await createVitest({ root, project: ["e2e"], watch: false });
  onTestFinished(() => vitest.close());
  const sequencer = new vitest.config.sequence.sequencer(vitest);
  const files = await sequencer.sort(await vitest.globTestSpecifications());
  const first = files.slice(0, slowFiles.length);
  expect(first.map(({ moduleId }) => path.relative(root, moduleId))).toEqual(slowFiles);
});
