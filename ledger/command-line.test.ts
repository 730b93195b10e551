import { readFileSync } from "node:fs";
import { readArguments } from "@receipts/command-line/read-arguments.ts";
import { expect, test } from "vitest";
import { evenlyInShell as program } from "./shell-commands.ts";

const readme = readFileSync("ledger/README.md", "utf8");
const rows = [...readme.matchAll(/^\| `([a-z-]+)[^|]*`/gm)].map(([, name]) => name);

test("the table of the README has every command, and no other", () => {
  expect([...new Set(rows)].sort()).toEqual(program.commands.map(({ name }) => name).sort());
});

test.each([...readme.matchAll(/(?<=^npx --no -- )evenly [^&\n]+/gm)].map(([line]) => line.trim()))(
  "a line of the README can be read: %s",
  (line) => {
    expect(readArguments(program, line.split(" ").slice(1))).toMatchObject({ asks: "run" });
  },
);
