import { readFileSync } from "node:fs";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { createReaderEnvironment } from "../packages/check-quick-start.ts";
import { type CodeBlock, parseCodeBlocks } from "../packages/code-blocks.ts";
import { followGuide } from "../packages/follow-guide.ts";
import { copyRepository, root } from "../support/repository-copy.ts";

const [race, diagnosis, ...otherBlocks] = parseCodeBlocks(readFileSync("README.md", "utf8"));

/** Follows the blocks without npx, which would run the checkout's `prepare` script. npx-in-checkout.test.ts covers that. */
function checkBlocks(blocks: readonly CodeBlock[], directory: string): void {
  const { environment } = createReaderEnvironment();
  const PATH = [environment.PATH, path.join(root, "node_modules", ".bin")].join(path.delimiter);
  const direct = blocks.map((it) => ({ ...it, text: it.text.replaceAll("npx --no -- ", "") }));
  expect(followGuide(direct, { directory, environment: { ...environment, PATH } })).toEqual(direct);
}

test("the README opens with a race and its real diagnosis", () => {
  if (race === undefined || diagnosis === undefined) expect.fail("The README has no example.");
  expect(diagnosis.attributes.has("output")).toBe(true);
  checkBlocks([race, diagnosis], root);
});

test("the README's evenly and receipts examples run in a clone", () => {
  const examples = otherBlocks.filter(({ text }) => !text.startsWith("npm ci"));
  expect(examples).toHaveLength(2);
  const copy = copyRepository("readme");
  onTestFinished(copy.remove);
  checkBlocks(examples, copy.directory);
});
