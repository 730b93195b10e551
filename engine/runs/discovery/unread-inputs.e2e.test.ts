import { expect, test } from "vitest";
import { acceptWith, commit, newRepository } from "../../git/repository.testing.ts";
import { findWithheldFiles } from "../../privacy/withheld-files.ts";
import { root } from "../../project.ts";
import { usualMachines } from "./machines.testing.ts";
import { added, listNames, runNamed, write } from "./project.testing.ts";

const traced = usualMachines.filter(({ tracer }) => tracer);
const listWithheld = () => [...findWithheldFiles([runNamed("demo/a")], root).inputs.keys()].sort();

test.for(traced)("with $name, git's scan and the accepted files give no inputs", async () => {
  newRepository({ "data/a.txt": "1\n", "data/draft.txt": "", "run.sh": "cat data/a.txt" });
  await added("demo/a", ["sh", "run.sh"]);
  await acceptWith();
  commit();
  write("run.sh", "git status >&2; test -e accepted/demo/a/stdout.txt; cat data/a.txt");
  await acceptWith();
  for (const run of [runNamed("demo/a"), await added("demo/a", ["sh", "run.sh"])]) {
    expect([listNames(run.materials), run.globs]).toEqual([["data/a.txt", "run.sh"], undefined]);
  }
});

test.for(traced)("with $name, a file that is only looked at or listed is withheld", async () => {
  newRepository({ "a.txt": "1\n", "draft.txt": "2\n", "img/a.png": "3\n" });
  await added("demo/a", "test -e draft.txt && cat a.txt; echo img/*");
  expect(listWithheld()).toEqual(["draft.txt", "img/a.png"]);
  write("img/b.png", "4\n");
  await acceptWith({ publish: ["draft.txt"] });
  expect(listWithheld()).toEqual(["img/a.png", "img/b.png"]);
});

test.for(traced)(
  "with $name, a new match that is read beside an unread one needs a decision",
  async () => {
    newRepository({ "pay.csv": "1\n", "data/a.csv": "2\n", "data/notes.txt": "3\n" });
    await added("demo/pay", "wc -l pay.csv", { withhold: ["pay.csv"] });
    await added("demo/a", "ls data; cat data/*.csv", { publish: ["data/a.csv"] });
    await acceptWith();
    expect(runNamed("demo/a").unread).toEqual(["data/notes.txt"]);
    write("data/b.csv", "PRIVATE\n");
    await expect(acceptWith()).rejects.toThrow("demo/a reads the new data/b.csv");
  },
);
