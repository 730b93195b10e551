import { existsSync } from "node:fs";
import { expect, test } from "vitest";
import { newRepository } from "../../git/repository.testing.ts";
import { inRoot } from "../../project.ts";
import { added, write } from "../../runs/discovery/project.testing.ts";
import { receipts } from "../pipeline.testing.ts";

const staff = Array.from(
  { length: 300 },
  (_, at) => `Person${100 + at} Example,p${100 + at}@example.com,${40_000 + at * 137}\n`,
).join("");
const files = { ".gitignore": "staff.csv\n", "staff.csv": staff };

/** Returns the lines from the list's heading to the end of the output, without the commands. */
function readList(output: string): readonly string[] {
  const [, ...rest] = output.split(/^.*results come from private data.*\n/m);
  expect(rest.length).toBeLessThan(2);
  return rest.flatMap((text) => text.trimEnd().split("\n")).map((it) => it.replace(/: npx.*/, ""));
}

const advice = "To publish one without this notice, pass --publish instead.";

test("accept and its preview end with the public results of private files and secrets, until they are unchanged or chosen", async () => {
  newRepository({ ...files, "open.csv": "1\n" }, { PAYROLL_TOKEN: "tk_8c1f3e5a9b" });
  await added("image", "printf '\\211PNG\\0' > top.png; head -9 staff.csv > few.csv");
  await added("printed", "wc -l < staff.csv");
  await added("export", "echo Ann,52000 > rows.csv", { "secret-env": ["PAYROLL_TOKEN"] });
  await added("chosen", "wc -c < staff.csv > size.txt", { publish: ["size.txt"] });
  await added("open", "wc -l < open.csv");
  const expected = [
    "  few.csv may repeat rows of staff.csv",
    "  rows.csv (1 line) depends on $PAYROLL_TOKEN",
    "  top.png (5 bytes) depends on staff.csv",
    "  stdout.txt of printed (1 line) depends on staff.csv",
    advice,
  ];
  expect(readList(await receipts("accept --preview"))).toEqual(expected);
  const output = await receipts("accept");
  expect(readList(output)).toEqual(expected);
  expect(output).not.toContain("@example.com");
  expect(readList(await receipts("accept"))).toEqual([]);
  write("staff.csv", `${staff}Ann,ann@example.com,1\n`);
  expect(readList(await receipts("accept"))).toEqual(expected.slice(3));
});

test("accept names the largest files of a directory and type, and its command withholds them all", async () => {
  newRepository(files);
  const counts = "for n in 1 2 3 4 5 6 7; do seq $n > counts/$n.txt; done";
  await added("many", `mkdir -p counts; ${counts}; wc -l < staff.csv > counts/all.bin`);
  const output = await receipts("accept");
  expect(readList(output)).toEqual([
    ...[7, 6, 5, 4, 3].map((n) => `  counts/${n}.txt (${n} lines) depends on staff.csv`),
    "  … and 2 more such files. For all files that match counts/*.txt",
    "  counts/all.bin (1 line) depends on staff.csv",
    advice,
  ]);
  expect(output).toContain("receipts accept many --withhold 'counts/*.txt'\n");
  await receipts("accept many --withhold counts/*.txt");
  expect(existsSync(inRoot("accepted/many/counts/1.txt"))).toBe(false);
});

test("accept prints one list for all of its passes", async () => {
  newRepository(files);
  await added("rows", "wc -l < staff.csv > rows.txt");
  await receipts("accept");
  const copy = "accepted/rows/rows.txt";
  await added("both", `cat ${copy} staff.csv | wc -c > both.txt`, { reads: [copy] });
  await receipts("accept");
  write("staff.csv", staff.repeat(4));
  const output = await receipts("accept");
  expect(output).toContain("Accepting again");
  expect(readList(output).toSorted()).toEqual([
    "  both.txt (1 line) depends on staff.csv",
    "  rows.txt (1 line) depends on staff.csv",
    advice,
  ]);
});
