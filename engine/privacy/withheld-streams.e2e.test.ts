import { readdirSync, rmSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { sha256 } from "../bytes.ts";
import { runReceipts } from "../command-line.testing.ts";
import { acceptWith, newRepository, readAllBelow } from "../git/repository.testing.ts";
import { inRoot, manifestPath, root } from "../project.ts";
import {
  added,
  read,
  rerunReport,
  runNamed,
  shareProject,
  write,
} from "../runs/discovery/project.testing.ts";

/** Runs a command line, and returns what it prints. */
async function receipts(line: string, status = 0): Promise<string> {
  const result = await runReceipts(root, line.split(" "));
  expect(result.status, result.output).toBe(status);
  return result.output;
}

async function readPublished(): Promise<string> {
  await receipts("publish ../site");
  return readAllBelow(inRoot("../site"));
}

describe("the streams of a run that reads a withheld input and writes a file", () => {
  const script = "cat rows.csv; cat rows.csv >&2; wc -l < rows.csv > count.txt";
  const acceptCount = shareProject(async () => {
    newRepository({ ".gitignore": "rows.csv\n", "rows.csv": "PRIVATE-1\n", "count.sh": script });
    await added("demo/count", ["sh", "count.sh"]);
    await acceptWith({ publish: ["count.txt"] });
  });

  test("are neither accepted nor published until the user publishes them", async () => {
    await acceptCount();
    const text = readAllBelow(inRoot("accepted")) + (await readPublished());
    expect(text).not.toMatch(new RegExp(`PRIVATE|${sha256(Buffer.from("PRIVATE-1\n"))}`));
    expect(await receipts("audit ../site")).toContain("Withheld outputs of demo/count: stdout.txt");
    await receipts("accept demo/count --publish stdout.txt");
    expect(read("accepted/demo/count/stdout.txt")).toBe("PRIVATE-1\n");
  });

  test("stop publish, like the input, while the site has a copy of them", async () => {
    await acceptCount();
    write("../built/data/copy.txt", "PRIVATE-1\n");
    write("../built/same-size.txt", "PUBLIC--1\n");
    expect(await receipts("publish ../built", 2)).toMatch(
      /copy\.txt: a copy of the withheld rows\.csv\. Nothing was published/,
    );
    expect(readdirSync(inRoot("../built")).sort()).toEqual(["data", "same-size.txt"]);
    rmSync(inRoot("../built/data/copy.txt"));
    expect(await receipts("publish ../built")).not.toContain("warning");
  });

  test("are quoted by no report of a change or a failure, and by no marker", async () => {
    await acceptCount();
    write("rows.csv", "PRIVATE-2\n");
    write("README.md", "<!-- receipts demo/count stdout.txt /0 --><!-- /receipts -->\n");
    const texts = [await receipts("accept", 1), read(".receipts/accepted.md"), read("README.md")];
    expect(texts[0]).toContain("stdout.txt is withheld, so no page can show it");
    write("count.sh", `${script}; exit 3`);
    texts.push(await rerunReport(), read(".receipts/artifacts/rerun.json"));
    expect(texts[3]).toContain("standard error is withheld");
    expect(texts.join()).not.toMatch(new RegExp(`PRIVATE|${sha256(Buffer.from("PRIVATE-2\n"))}`));
  });
});

test("publish refuses the copy of a published stream once that is withheld", async () => {
  newRepository({ "a.csv": "PRIVATE\nROW\n", "b.csv": "open\n", "c.csv": "open\n", "d.csv": "" });
  const flags = "--withhold a.csv --withhold b.csv --publish c.csv --withhold d.csv";
  await receipts(`add demo/a ${flags} -- cat a.csv b.csv c.csv d.csv`);
  await receipts("accept demo/a --publish stdout.txt");
  write("../site/public-too.csv", "open\n");
  write("../site/empty", "");
  write("../site/result.txt", read("accepted/demo/a/stdout.txt"));
  await receipts("publish ../site");
  await receipts("accept demo/a --withhold stdout.txt");
  expect(await receipts("publish ../site", 2)).toContain(
    "result.txt: a copy of the withheld stdout.txt of demo/a",
  );
});

test("a stream with a secret value cannot be published", async () => {
  newRepository({}, { API_TOKEN: "PRIVATE-VALUE" });
  await added("demo/a", "echo $API_TOKEN; echo 1 > out", { "secret-env": ["API_TOKEN"] });
  expect(await receipts("accept demo/a --publish stdout.txt", 2)).toContain(
    "the value of API_TOKEN",
  );
});

test("a file stays withheld after its run is replaced or removed, until the user publishes it", async () => {
  newRepository({ "a.csv": "PRIVATE\n" });
  await added("demo/a", "cat a.csv", { withhold: ["a.csv", "stdout.txt"] });
  const { materials, byproducts } = await added("demo/a", "head a.csv");
  expect([...materials, ...byproducts].map(({ publish }) => publish)).toEqual(["name", "name"]);
  await receipts("remove demo/a");
  await added("demo/b", "wc -l a.csv");
  await acceptWith();
  expect(await readPublished()).not.toMatch(/PRIVATE|demo\/a/);
  await acceptWith({ publish: ["a.csv"] });
  expect(runNamed("demo/b").materials[0]?.publish).toBe("content");
  expect(JSON.parse(read(manifestPath)).withheld).toEqual(["accepted/demo/a/stdout.txt"]);
});
