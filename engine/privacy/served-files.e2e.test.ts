import { expect, test } from "vitest";
import { newPayroll, row } from "../accept/decision/payroll.testing.ts";
import { newRepository } from "../git/repository.testing.ts";
import { artifactsDirectory, root } from "../project.ts";
import { write } from "../runs/discovery/project.testing.ts";
import { getFileStatus } from "./served-files.ts";

const getStatus = (name: string) => getFileStatus(name, { root, artifacts: artifactsDirectory });

test("only accepted content is public, once a project has a private file", async () => {
  await newPayroll();
  write("count.txt", "1\n");
  const expected = {
    "count.sh": "public",
    "count.txt": "public",
    "accepted/count/count.txt": "public",
    "pay.csv": "private",
    "rows.txt": "private",
    ".env": "private",
    ".receipts/artifacts/count/count.txt": "private",
    "next-month.csv": "undecided",
  };
  expect(Object.fromEntries(Object.keys(expected).map((it) => [it, getStatus(it)]))).toEqual(
    expected,
  );
  write("count.txt", row);
  expect(getStatus("count.txt")).toBe("private");
});

test("in a project without private inputs, only an ignored file is private", () => {
  newRepository({ ".gitignore": "notes.txt\n" });
  expect(["notes.txt", "towns.csv"].map(getStatus)).toEqual(["private", "public"]);
});
