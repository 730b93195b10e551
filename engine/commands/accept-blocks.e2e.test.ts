import { expect, test } from "vitest";
import { receipts } from "../accept/pipeline.testing.ts";
import { commit, newRepository } from "../git/repository.testing.ts";
import { read, write } from "../runs/discovery/project.testing.ts";

const post = "posts/a.mdx";
const config = { "receipts.config.mjs": 'export const codeBlocks = ["posts"];' };
const block = (id: string, code: string) => `~~~sh receipt=${id}\n${code}\n~~~\n`;

test("the review lists the changes of every round, if a new block needs a changed one's output", async () => {
  newRepository({ ...config, [post]: block("fruit/count", "echo 2 > count.txt; echo counted") });
  await receipts("accept");
  commit();
  const count = block("fruit/count", "echo 3 > count.txt; echo 4 > price.txt; echo counted");
  write(post, count + block("fruit/price", "cat price.txt"));
  await receipts("accept");
  for (const page of [".receipts/accepted.md", ".receipts/accepted.html"])
    expect(read(page)).toContain("1 changed, 1 new");
});

test("a varying block is advised to be recorded, and one that only prints those flags is not", async () => {
  const blocks = block("clock", "date +%N") + block("usage", "echo --recorded --network; false");
  newRepository({ ...config, [post]: blocks });
  const advised = (await receipts("accept", 1)).match(/(?<=with: receipt=).*/g);
  expect(advised).toEqual(["clock recorded", "clock network"]);
});
