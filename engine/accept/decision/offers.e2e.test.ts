import { existsSync } from "node:fs";
import { expect, test } from "vitest";
import { newRepository } from "../../git/repository.testing.ts";
import { createProjectReader } from "../../presentation/project-reader.ts";
import { rerunForPreview } from "../../preview.ts";
import { followAdvice } from "../../privacy/advice.testing.ts";
import { artifactsDirectory, inRoot, manifestPath, root } from "../../project.ts";
import { read, shareProject, write } from "../../runs/discovery/project.testing.ts";
import { receipts } from "../pipeline.testing.ts";
import { isPublic, newPayroll, row } from "./payroll.testing.ts";
import { acceptAfterEdit, acceptAtTerminal } from "./terminal.testing.ts";

const post = "posts/pay.mdx";
const cell = (code: string) => `~~~{sh}\n${code}\n~~~\n\n`;
const table = (file: string) => `<Table run="pay" file="${file}" />`;

/** It shows a count, the output `sum.csv` and the input `teams.csv`, but not the output `rows.csv`. */
const text = `---\nreceipt: pay recorded\n---\n${cell(`cat staff.csv teams.csv >rows.csv
printf 'rows\\n%s\\n' $(wc -l <rows.csv) >sum.csv
echo total $(wc -l <staff.csv)`)}${table("sum.csv")} ${table("teams.csv")} ${table("staff.csv")}

{/* ${table("rows.csv")} */} \`${table("rows.csv")}\`

`;

function newBlog(more = ""): void {
  newRepository({
    "receipts.config.mjs": 'export const codeBlocks = ["posts"];',
    ".gitignore": "staff.csv\n",
    "pay/staff.csv": row,
    "pay/teams.csv": "team,floor\nLegal,2\n",
    [post]: text + more,
  });
}

const newRefusedPost = shareProject(async () => {
  newBlog();
  await receipts("accept", 1);
});

const listCommands = (output: string) =>
  output.match(/receipts accept .*--publish (?!FILE).*/g) ?? [];

/** Returns a preview, and a function that reads an output as its pages would. */
async function preview(showsPrivate: boolean) {
  const result = await rerunForPreview({ reuse: true }, { showsPrivate });
  const getPreviewManifest = () => result.manifest;
  const reader = createProjectReader({ root, artifacts: artifactsDirectory, getPreviewManifest });
  return { ...result, show: (name: string) => String(reader.readBytes(`artifacts/${name}`)) };
}

test("one command publishes what a post shows, and neither its private input nor its other output", async () => {
  newBlog();
  const output = await receipts("accept", 1);
  expect(listCommands(output)).toEqual([
    "receipts accept pay --publish pay/teams.csv --publish pay/sum.csv --publish stdout.txt",
  ]);
  await followAdvice(output, "need your consent");
  expect([read("accepted/pay/sum.csv"), await isPublic(row)]).toEqual(["rows\n3\n", false]);
  expect(read("../site/sources/pay/teams.csv")).toContain("Legal");
});

test("a withheld output is traced to the private input, and not to one that is published with it", async () => {
  newBlog(cell("cat floors.csv >>rows.csv") + table("floors.csv"));
  write("pay/floors.csv", "floor\n2\n");
  const { stdout } = acceptAtTerminal("y\n", "pay");
  expect(stdout).toContain("rows.csv is withheld: the run reads the private pay/staff.csv.");
});

test("one answer decides a post, and one more its next recording", async () => {
  await newRefusedPost();
  for (const count of [1, 2]) {
    write("pay/staff.csv", row.repeat(count));
    const { status, stdout } = acceptAtTerminal("y\n", count === 1 ? "pay" : "pay --record");
    expect([status, stdout.match(/\[y\/N\]/g)?.length], stdout).toEqual([0, 1]);
    expect(stdout).toContain(`${post}:4: total ${count}`);
    expect(read("accepted/pay/stdout.txt")).toContain(`total ${count}`);
  }
  expect(await isPublic(row)).toBe(false);
});

test.for([post, "pay/staff.csv", "pay/teams.csv"])(
  "yes saves nothing if %s changes while the question waits",
  async (name) => {
    await newRefusedPost();
    const manifest = read(manifestPath);
    expect(await acceptAfterEdit(() => write(name, `${read(name)}more\n`))).toMatchObject({
      status: 2,
      stdout: expect.stringContaining(`${name} changed before you answered`),
    });
    expect([read(manifestPath), existsSync(inRoot("accepted"))]).toEqual([manifest, false]);
  },
);

test("a cell that prints hidden text gets neither a question nor a command", async () => {
  newBlog(cell("#| output: false\ncat staff.csv"));
  const { status, stdout } = acceptAtTerminal("y\n");
  expect([status, listCommands(stdout), stdout.includes("[y/N]")], stdout).toEqual([1, [], false]);
  expect(stdout).toContain(`prints text that the post hides, at ${post}:14`);
  expect(listCommands(await receipts("rerun", 1))).toEqual([]);
});

test("the printed command does not publish a recording whose cells have been edited since", async () => {
  newBlog(cell("cat staff.csv"));
  const [command = ""] = listCommands(await receipts("accept", 1));
  write(post, text);
  expect((await preview(true)).outdated.has("pay")).toBe(true);
  expect(await receipts(command.replace("receipts ", ""), 2)).toContain("--record");
  expect(await isPublic(row)).toBe(false);
});

test("accept decides the new inputs of all added runs at once, before it executes them", async () => {
  await newPayroll();
  for (const name of ["ash", "elm"]) {
    write(`${name}.sh`, `echo ${name}`);
    await receipts(`add ${name} -- sh ${name}.sh`);
  }
  const output = await receipts("accept", 1);
  expect(output).not.toMatch(/^new +(?:ash|elm)/m);
  expect(listCommands(output)).toEqual([
    "receipts accept ash elm --publish ash.sh --publish elm.sh",
  ]);
  await followAdvice(output, "If all may be public");
  expect(read("accepted/elm/stdout.txt")).toBe("elm\n");
});

test("a preview shows a post that awaits consent, and lists its files, unless others can reach it", async () => {
  await newRefusedPost();
  const local = await preview(true);
  expect([local.show("pay/stdout.txt"), local.outdated.size]).toEqual([
    expect.stringContaining("total 1"),
    0,
  ]);
  expect(() => local.show("pay/rows.csv")).toThrow("is withheld");
  expect(local.pending?.get("pay")?.files).toContainEqual({
    path: "sources/pay/teams.csv",
    summary: "(1 row of team,floor)",
  });
  const shared = await preview(false);
  expect(shared.outdated.get("pay")).toContain("other machines can reach this server");
  expect(() => shared.show("pay/stdout.txt")).toThrow("is withheld");
});

test("a preview notices when another command replaces a private run's result", async () => {
  await newRefusedPost();
  await followAdvice(await receipts("accept", 1), "need your consent");
  const accepted = await preview(false);
  expect([accepted.pending, accepted.wasCleared?.()]).toEqual([undefined, false]);
  write("pay/staff.csv", row.repeat(2));
  await receipts("accept pay --record", 1);
  expect(accepted.wasCleared?.()).toBe(true);
  const pending = await preview(true);
  expect([pending.show("pay/sum.csv"), pending.wasCleared?.()]).toEqual(["rows\n4\n", false]);
});

test("a preview shows the new result of a private run that no post names, as pending", async () => {
  await newPayroll();
  await receipts("add size -- wc -c pay.csv");
  const { show, pending } = await preview(true);
  expect([show("size/stdout.txt"), pending?.has("size")]).toEqual([
    `${row.length} pay.csv\n`,
    true,
  ]);
});

test("a server that others can reach does not quote the error of a private run", async () => {
  await newPayroll();
  write("count.sh", "cat pay.csv >&2; false");
  expect((await preview(false)).outdated.get("count")).toContain("other machines");
});
