import { expect, test } from "vitest";
import { runYichus } from "./yichus.testing.ts";

const files = {
  "a.bosatsu": "package A\nexport   x\nx=1\n",
  "b.bosatsu": "package B\nexport y\ny = 1\n",
};

test("fmt formats files in place and lists those that changed", async () => {
  const result = await runYichus(files, "fmt", "a.bosatsu", "b.bosatsu");
  expect(result).toEqual({
    out: "a.bosatsu\n1 of 2 files formatted\n",
    error: "",
    status: 0,
    written: { "a.bosatsu": "package A\nexport x\nx = 1\n" },
  });
});

test("fmt --check exits with 1 for an unformatted file and writes nothing", async () => {
  const checked = await runYichus(files, "fmt", "--check", "a.bosatsu", "b.bosatsu");
  expect(checked).toMatchObject({ status: 1, written: {} });
  expect(checked.out).toContain("a.bosatsu\n1 of 2 files");
  expect(await runYichus(files, "fmt", "--check", "b.bosatsu")).toMatchObject({ status: 0 });
});

test("fmt writes no file if any file fails to parse", async () => {
  const broken = { ...files, "c.bosatsu": "package C\nx = (\n" };
  const result = await runYichus(broken, "fmt", ...Object.keys(broken));
  expect(result).toMatchObject({ status: 2, out: "", written: {} });
  expect(result.error).toContain("c.bosatsu:");
});
