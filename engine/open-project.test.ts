import { symlinkSync } from "node:fs";
import { expect, test } from "vitest";
import {
  openProject,
  publishInto,
  type Rerun,
  readCodeBlocks,
  refresh,
  refreshPreview,
  restoreOutputs,
} from "./index.ts";
import { inRoot, manifestPath, root } from "./project.ts";
import { newProject, read, write } from "./runs/discovery/project.testing.ts";

test.for<[string, (rerun: Rerun) => Promise<unknown>]>([
  ["refresh", () => refresh({})],
  ["refreshPreview", () => refreshPreview({})],
  ["restoreOutputs", () => restoreOutputs()],
  ["readCodeBlocks", () => readCodeBlocks("a.md", "", () => undefined)],
  ["publishInto", (rerun) => publishInto("site", rerun, { startedOn: new Date(0) })],
  [
    "a refresh that fails",
    () => {
      write(manifestPath, "{");
      return expect(refresh({})).rejects.toThrow(manifestPath);
    },
  ],
])("only the same project can be opened until %s has ended", async ([, call]) => {
  newProject({ "site/index.html": "" });
  const [first, other, link] = [root, inRoot("../other"), inRoot("../link")];
  write(`../other/${manifestPath}`, read(manifestPath));
  symlinkSync(first, link);
  const running = call(await refresh({}));
  expect(() => openProject(other)).toThrow(`while a call on ${first} is still running`);
  for (const same of [first, inRoot("site"), link]) expect(openProject(same).root).toBe(first);
  await running;
  expect(openProject(other).root).toBe(other);
});
