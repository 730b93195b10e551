import { expect, test } from "vitest";
import { yichusOver } from "./yichus.testing.ts";

const files = {
  "a.bosatsu": "package A\nexport   x\nx=1\n",
  "b.bosatsu": "package B\nexport y\ny = 1\n",
};

test("files are written in style, and the ones that changed are named", async () => {
  const done = await yichusOver(files, "fmt", "a.bosatsu", "b.bosatsu");
  expect(done).toEqual({
    out: "a.bosatsu\n1 of 2 files formatted\n",
    error: "",
    status: 0,
    written: { "a.bosatsu": "package A\nexport x\nx = 1\n" },
  });
});

test("--check writes nothing", async () => {
  const checked = await yichusOver(files, "fmt", "--check", "a.bosatsu", "b.bosatsu");
  expect(checked).toMatchObject({ status: 1, written: {} });
  expect(checked.out).toContain("a.bosatsu\n1 of 2 files");
  expect(await yichusOver(files, "fmt", "--check", "b.bosatsu")).toMatchObject({ status: 0 });
});

test("where one cannot be parsed, none is written", async () => {
  const broken = { ...files, "c.bosatsu": "package C\nx = (\n" };
  const done = await yichusOver(broken, "fmt", ...Object.keys(broken));
  expect(done).toMatchObject({ status: 2, out: "", written: {} });
  expect(done.error).toContain("c.bosatsu:");
});
