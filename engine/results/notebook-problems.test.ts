import type { Run } from "@receipts/formats/engine/manifest.ts";
import { expect, test } from "vitest";
import { describeUnshowableOutput } from "./notebook-problems.ts";

const run = { id: "a", directory: "a", command: ["sh", "post.cells.sh"] } as unknown as Run;
const western = Buffer.from("name\nCaf\xe9\n", "latin1");

test.for([
  ["Windows-1252", "Caf\xe9", []],
  ["UTF-16", "a\0b\0", []],
  ["a table in Windows-1252", "[[file cell-output-1.csv]]", [["cell-output-1.csv", western]]],
] as const)("a cell that prints %s is named, with the advice to print UTF-8", ([, text, files]) => {
  const stdout = `\n[[cell 1]]\nCaf\xc3\xa9\n\n[[cell 2]]\n${text}\n\n[[cell 3]]\n\n[[end of 3]]\n`;
  expect(describeUnshowableOutput(run, Buffer.from(stdout, "latin1"), new Map(files))).toMatch(
    /^a\/post\.cells\.sh, cell 2: the cell's output is not UTF-8 text\. Print UTF-8, for example through `iconv [^`]*`\.$/,
  );
});
