import { expect, test } from "vitest";
import { manifestPath } from "../../project.ts";
import { added, read, runNamed, write } from "../../runs/discovery/project.testing.ts";
import { editScripts, receipts } from "../pipeline.testing.ts";
import { newPayroll, row } from "./payroll.testing.ts";
import { acceptAtTerminal } from "./terminal.testing.ts";

test.for([
  ["y\n", 0, "2\n"],
  ["\n", 1, "1\n"],
  ["", 2, "1\n"],
] as const)(
  "the answer %j about a changed result gives exit code %i",
  async ([input, status, count]) => {
    await newPayroll();
    write("pay.csv", `${row}${row}`);
    expect(acceptAtTerminal(input)).toMatchObject({
      status,
      stdout: expect.stringMatching(
        /count\.txt \(2 bytes\) comes from the private pay\.csv:\s+2\s+Publish/,
      ),
    });
    expect(read("accepted/count/count.txt")).toBe(count);
  },
);

test("the question shows the end of a long result, and is not asked about a reader of a published one", async () => {
  await newPayroll();
  editScripts({
    count: "wc -l <pay.csv >count.txt; { seq 2000; printf '\\033[2J'; cat pay.csv; } >long.txt",
  });
  await added("count", ["sh", "count.sh"]);
  await added("next", "wc -l <long.txt");
  const { stdout, status } = acceptAtTerminal("yes\n");
  expect([status, stdout.match(/Publish all of it/g)?.length], stdout).toEqual([0, 1]);
  expect(stdout).toMatch(/characters not shown.*\ufffd\[2JAnnika/s);
  expect(runNamed("next").byproducts[0]?.publish, read(manifestPath)).toBeUndefined();
});

test.for([
  ["y\n", 0],
  ["n\n", 1],
] as const)(
  "the answer %j about a new input gives exit code %i, and marks no file",
  async ([input, code]) => {
    await newPayroll();
    write("towns.csv", "Ashby,1250\n");
    await added("towns", "wc -l <towns.csv");
    const { stdout, status } = acceptAtTerminal(input);
    expect(stdout).toMatch(/towns\.csv \(11 bytes\) is a new input.*\s+Ashby,1250\s+Publish/);
    const { materials, byproducts } = runNamed("towns");
    expect([status, materials[0]?.publish, byproducts[0]?.publish]).toEqual([
      code,
      undefined,
      undefined,
    ]);
  },
);

test("at a terminal, --publish is refused after each change of private data", async () => {
  await newPayroll();
  write("pay.csv", row.repeat(2));
  await receipts("accept", 1);
  const publish = () => acceptAtTerminal("", "count --publish count.txt");
  for (const count of [3, 4]) {
    write("pay.csv", row.repeat(count));
    expect(publish()).toMatchObject({ status: 1, stdout: expect.stringContaining("Read the new") });
  }
  expect([publish().status, read("accepted/count/count.txt")]).toEqual([0, "4\n"]);
});

test("a scheduled job's --publish is not refused twice in a row", async () => {
  await newPayroll();
  write("pay.csv", row.repeat(2));
  await receipts("accept", 1);
  write("pay.csv", row.repeat(3));
  expect(await receipts("accept count --publish count.txt", 1)).toContain("Read the new");
  write("pay.csv", row.repeat(4));
  await receipts("accept count --publish count.txt");
});

test("a new input is shown and asked about, although the result is unchanged", async () => {
  await newPayroll();
  write("data/a.csv", "Ashby,1250\n");
  await receipts("add towns --publish data/a.csv -- grep -rh , data");
  await receipts("accept");
  write("data/b.csv", "none\n");
  expect(acceptAtTerminal("y\n").stdout).toContain("data/b.csv (5 bytes) is a new input");
  expect(runNamed("towns").materials.map(({ publish }) => publish)).not.toContain("name");
});
