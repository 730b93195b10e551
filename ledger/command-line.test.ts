import { readdirSync, readFileSync } from "node:fs";
import { parseArguments } from "@receipts/command-line/parse-arguments.ts";
import { expect, test } from "vitest";
import { evenlyInShell as program } from "./shell-commands.ts";

const readPage = (name: string) => readFileSync(`docs/evenly/${name}`, "utf8");
const manual = readdirSync("docs/evenly").sort().map(readPage).join("\n");

test.each([...manual.matchAll(/(?<=^npx --no -- )evenly [^&|\n]+/gm)].map(([line]) => line.trim()))(
  "a command line from the manual parses: %s",
  (line) => {
    expect(parseArguments(program, line.split(" ").slice(1))).toMatchObject({ action: "run" });
  },
);
