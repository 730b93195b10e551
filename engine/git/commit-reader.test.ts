import { expect, test } from "vitest";
import { inRoot, openProject } from "../project.ts";
import { newProject } from "../runs/discovery/project.testing.ts";
import { createCommitReader } from "./commit-reader.ts";
import { newRepository } from "./repository.testing.ts";

test("a project below the repository's top reads its committed files across batches, in any order", () => {
  const files = new Map([
    ["deploy-manifest.json", "{}"],
    ["empty", ""],
    ["two\nlines", "\n\0\n"],
    ["data/a 杉", "a".repeat(5e6)],
    ["data/b", "b".repeat(5e6)],
    ["last", "0 blob 1\n"],
  ]);
  newRepository(Object.fromEntries([...files].map(([name, text]) => [`site/${name}`, text])));
  openProject(inRoot("site"));
  const names = ["missing", "data", ...files.keys()];
  const read = createCommitReader("HEAD", names);
  const isWrong = (name: string) => read(name)?.toString() !== files.get(name);
  expect([...names, ...names.toReversed()].filter(isWrong)).toEqual([]);
});

test("a project without a repository has no committed file", () => {
  newProject({ a: "1" });
  expect(createCommitReader("HEAD", ["a"])("a")).toBeUndefined();
});
