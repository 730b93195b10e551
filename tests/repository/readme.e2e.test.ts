import { readFileSync } from "node:fs";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { createReaderEnvironment } from "../packages/check-quick-start.ts";
import { parseCodeBlocks } from "../packages/code-blocks.ts";
import { followGuide } from "../packages/follow-guide.ts";
import { copyRepository, root } from "../support/repository-copy.ts";

const [setup, ...examples] = parseCodeBlocks(readFileSync("README.md", "utf8"));

test("the README's first code block has the build and test commands", () => {
  expect(setup?.text).toMatch(/^npm ci && npm run build .*\nnpm ci && npm test .*\n$/);
});

test("the README's examples run in a clone and print the output that it shows", () => {
  expect(examples.filter(({ attributes }) => attributes.has("output"))).toHaveLength(3);
  const { directory, remove } = copyRepository("readme");
  onTestFinished(remove);
  const { environment } = createReaderEnvironment();
  const PATH = [environment.PATH, path.join(root, "node_modules", ".bin")].join(path.delimiter);
  // npx would run the checkout's `prepare` script. npx-in-checkout.test.ts covers that.
  const blocks = examples.map((it) => ({ ...it, text: it.text.replaceAll("npx --no -- ", "") }));
  expect(followGuide(blocks, { directory, environment: { ...environment, PATH } })).toEqual(blocks);
});
