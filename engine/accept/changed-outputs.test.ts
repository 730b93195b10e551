import { expect, test } from "vitest";
import { acceptWith, commit, newRepository } from "../git/repository.testing.ts";
import { runInProject } from "../runs/discovery/machines.testing.ts";
import { added, rerunReport, write } from "../runs/discovery/project.testing.ts";

test("accept names a tracked file that is no longer written, and a new output that git lacks", async () => {
  newRepository({ names: "a b", "out/a.md": "a\n", "out/b.md": "b\n" });
  await added("site/pages", "for n in $(cat names); do echo $n > out/$n.md; done");
  expect(await acceptWith()).not.toContain("warning");
  write("names", "b c");
  const output = await acceptWith();
  expect(output).toContain("git tracks out/a.md, which site/pages no longer writes");
  expect(output).toContain("site/pages writes out/c.md, which git does not track");
});

test("a run fails while its command would give a tracked link another target", async () => {
  newRepository({ version: "1", "v1.txt": "", "v2.txt": "" });
  const script = "ln -sf v$(cat version).txt latest.txt";
  runInProject(script);
  commit();
  await added("site/latest", script);
  await acceptWith();
  write("version", "2");
  await expect(acceptWith()).rejects.toThrow("points the link latest.txt to v2.txt");
  runInProject(script);
  await acceptWith();
  expect(await rerunReport()).toMatch(/^good/);
});
