import { expect, test } from "vitest";
import { runReceipts } from "./command-line.testing.ts";
import { root } from "./project.ts";
import { newProject, read } from "./runs/discovery/project.testing.ts";

const receipts = (...args: readonly string[]) => runReceipts(root, args);

async function expectSuccess(...args: readonly string[]): Promise<void> {
  const { status, output } = await receipts(...args);
  expect(status, output).toBe(0);
}

test("an ID without a slash works beside a nested ID, an input and a program of the same name", async () => {
  newProject({
    rides: "12\n",
    "page.md": "It is <!-- receipts cat stdout.txt /0 -->?<!-- /receipts -->",
  });
  await expectSuccess("add", "cat", "--reads", "rides", "--", "cat", "rides");
  await expectSuccess("add", "cat/rides", "--reads", "rides", "--", "cat", "rides");
  await expectSuccess("accept");
  expect(read("page.md")).toContain("-->12<!--");

  await expectSuccess("publish", "public");
  await expectSuccess("audit", "public", "--rerun");
  const entities: { "@id": string }[] = JSON.parse(read("public/ro-crate-metadata.json"))["@graph"];
  expect(new Set(entities.map((entity) => entity["@id"])).size).toBe(entities.length);

  await expectSuccess("remove", "cat");
  expect(read("accepted/cat/rides/stdout.txt")).toBe("12\n");
});

test("an ID is refused if its outputs would be stored over those of a nested ID", async () => {
  newProject({});
  await expectSuccess("add", "rides/mean", "--", "echo", "1");
  expect(await receipts("add", "rides", "--", "sh", "-c", "echo 2 > mean")).toMatchObject({
    status: 2,
    stderr: expect.stringContaining("overlap at rides/mean"),
  });
});

test("add explains a failure in which the program was taken for the ID", async () => {
  newProject({ "count.sh": "echo 1" });
  expect(await receipts("add", "--", "sh", "count.sh")).toMatchObject({
    status: 2,
    stderr: expect.stringContaining(`"sh" was read as the run's ID`),
  });
});
