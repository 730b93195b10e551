import fs from "node:fs";
import { expect, test } from "vitest";
import { runReceipts } from "../../command-line.testing.ts";
import { newRepository, readAllBelow } from "../../git/repository.testing.ts";
import { inRoot, root } from "../../project.ts";
import { added, addOutput, read, rerunReport, write } from "../discovery/project.testing.ts";

const network = { recorded: true, network: true };
const files = { ".gitignore": "data/\nsite/\n!/accepted/**\n", "name.txt": "data/a.csv" };
/** The text `row 42` is in no input, and not in the command. */
const download = 'mkdir -p data; echo "row $((6 * 7))" | tee "$(cat name.txt)"';

async function receipts(...args: readonly string[]): Promise<string> {
  const { status, output } = await runReceipts(root, args);
  expect(status, output).toBe(0);
  return output;
}

async function readPublicFiles(): Promise<string> {
  await receipts("publish", "site");
  const directories = ["accepted", "site"].map((name) => inRoot(name));
  return directories.filter(fs.existsSync).map(readAllBelow).join("\n");
}

test("a download that git ignores is withheld and named, until its author publishes it", async () => {
  newRepository(files);
  const notice = /data\/a.csv is withheld: git ignores it.*accept get --publish data\/a.csv/;
  expect(await addOutput("get", download, network)).toMatch(notice);
  expect(await receipts("accept", "--publish", "name.txt")).toMatch(notice);
  expect(await readPublicFiles()).not.toContain("row 42");
  await added("count", "wc -l < data/a.csv");
  const [, advice = ""] = /receipts (accept get --publish \S+)/.exec(await rerunReport()) ?? [];
  await receipts(...advice.split(" "));
  await receipts("accept");
  expect(read("accepted/get/data/a.csv")).toBe("row 42\n");
  expect(await rerunReport()).not.toMatch(/bad|fail/);
});

test.each([
  ["chosen with --publish", "data/a.csv", ["data/a.csv"]],
  ["not ignored", "a.csv", []],
])("a download that is %s stays public, unlike a new ignored one", async (_, name, publish) => {
  newRepository({ ...files, "name.txt": name });
  await added("get", download.replace("| tee", ">"), { ...network, publish });
  await receipts("accept");
  await receipts("accept", "get", "--record");
  expect(read(`accepted/get/${name}`)).toBe("row 42\n");
  write("name.txt", "data/b.csv");
  expect(await receipts("accept", "get", "--record")).toContain("--publish data/b.csv");
  expect(await readPublicFiles()).not.toContain("row 42");
});

test("accept warns once about a download that is empty, or may be a web page by mistake", async () => {
  const page = "<!DOCTYPE html><title>Not Found</title>";
  const answers = {
    "page.txt": page,
    "page.XML": `\ufeff<?xml version="1.0"?>\n<!-- proxy -->\n<html lang="en">`,
    "empty.html": "",
    "page.html": page,
    "feed.xml": '<?xml version="1.0"?><header>1</header>',
    "rows.csv": `tag\n${page}`,
  };
  newRepository(
    Object.fromEntries(Object.entries(answers).map(([name, it]) => [`in/${name}`, it])),
  );
  await added("get", "cp in/* .", network);
  await added("pipe", "false | sort", network);
  await added("offline", "touch none.csv", { recorded: true });
  const listWarned = (output: string) => output.match(/(?<=^warning: the download ).*?(?=,)/gm);
  expect(listWarned(await receipts("accept"))?.toSorted()).toEqual([
    "empty.html is empty",
    "page.XML is a web page",
    "page.txt is a web page",
    "stdout.txt of pipe is empty",
  ]);
  write("in/rows.csv", "");
  expect(listWarned(await receipts("accept", "get", "--record", "--preview"))).toEqual([
    "rows.csv is empty",
  ]);
});

test.for([
  ["an error message", "{}", ["row 1"]],
  ["nothing", "", ["row 1"]],
  ["new rows", "row 2", []],
] as const)(
  "accept backs up an ignored download that %s would replace only if the request may have failed",
  async ([, answer, backups]) => {
    newRepository({ ".gitignore": "a.csv\n", "answer.txt": "row 1" });
    await added("get", "cp answer.txt a.csv", { ...network, publish: ["answer.txt"] });
    await receipts("accept");
    write("answer.txt", answer);
    const output = await receipts("accept", "get", "--record");
    const saved = output.match(/(?<=your version of a.csv as )\S+/g) ?? [];
    expect(saved.map((name) => read(name))).toEqual(backups);
    expect(read("a.csv")).toBe(answer);
  },
);

test.for([
  ["a web page", "echo '<html>Not Found' >a.csv", "is a web page"],
  ["nothing, after an error", "echo timeout >&2; : >a.csv", "is now empty"],
] as const)("a download that saves %s is refused", async ([, script, message]) => {
  newRepository({ ".gitignore": "a.csv\n", "get.sh": "echo row 1 >a.csv" });
  await added("get", ["sh", "get.sh"], { ...network, publish: ["get.sh"] });
  await receipts("accept");
  write("get.sh", script);
  const refusal = await runReceipts(root, ["accept", "get", "--record"]);
  expect(refusal).toMatchObject({ status: 2, output: expect.stringContaining(message) });
  expect(read("a.csv")).toBe("row 1\n");
});
