import { expect, test } from "vitest";
import { removeAnnouncements } from "./announcements.ts";
import { checkPrintedText, splitCellOutputs } from "./cell-outputs.ts";

const file = "cell-output-1.csv";
const lines = [
  ...["", "[[cell 1]]", "[[1, 2]]", "", "[[end]]"],
  ...["", "[[cell 2]]", "before", "", `[[file ${file}]]`, "after"],
  ...["", "[[value 3]]", "42"],
  ...["", "[[cell 4]]"],
  ...["", "[[end of 4]]"],
];

test("each cell gets its own lines and files, without the blank lines around them", () => {
  expect(splitCellOutputs(lines, [file])).toEqual({
    ok: true,
    value: [
      [{ lines: [3, 5] }],
      [{ lines: [8, 8] }, { file }, { lines: [11, 11] }],
      [{ lines: [14, 14] }],
      [],
    ],
  });
});

test("an imitated announcement is refused wherever it is printed", () => {
  const imitations = [0, 1, 2, 3, 4, 5].flatMap((number) => [
    ...["cell", "value", "end of"].map((kind) => `[[${kind} ${number}]]`),
    `[[file cell-output-${number}.csv]]`,
  ]);
  const accepted = imitations.flatMap((text) =>
    [...lines.keys(), lines.length]
      .filter((at) => splitCellOutputs(lines.toSpliced(at, 0, text), [file]).ok)
      .map((at) => `${text} at ${at}`),
  );
  expect(accepted).toEqual([]);
});

test("output that ends early, or lacks a cell, is refused", () => {
  const starts = [1, 6, 12, 15];
  const damaged = [
    ...[...lines.keys()].map((end) => lines.slice(0, end)),
    ...starts.map((at) => lines.toSpliced(at, 1)),
  ];
  expect(damaged.filter((each) => splitCellOutputs(each, [file]).ok)).toEqual([]);
});

test.for([
  [lines.slice(0, 8), 2, "never ran"],
  [lines.with(13, ""), 3, "is empty"],
  [lines.toSpliced(13, 0, "41"), 3, "more than one line"],
  [lines.with(13, "[object Promise]"), 3, "without a text"],
  [lines.with(7, "a\0"), 2, "binary data"],
  [lines.with(0, "early"), 1, "before the first cell"],
  [[...lines, "late"], 4, "after its last cell"],
] as const)("the output %j is refused at cell %i: %s", ([output, cell, message]) => {
  expect(splitCellOutputs(output, [file])).toEqual({
    ok: false,
    error: { cell, message: expect.stringContaining(message) },
  });
});

test("a reader sees neither the announcements nor the statements that print them", () => {
  expect(removeAnnouncements("\n[[cell 1]]\n\n[[value 2]]\n7\n\n[[end of 2]]\n")).toBe("7\n");
  expect(removeAnnouncements('console.log("\\n[[cell 1]]");\nrun();\n')).toBe("run();\n");
});

test("a block that prints Windows-1252 is told to print UTF-8, and a byte order mark is enough", () => {
  expect(checkPrintedText("block", Buffer.from("Café", "latin1"))).toMatch(
    /^the block's output is not UTF-8 text\. Print UTF-8/,
  );
  expect(checkPrintedText("block", Buffer.from("\ufeffCafé", "utf16le"))).toBeUndefined();
});
