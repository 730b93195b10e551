import { readFileSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { createReaderEnvironment } from "../packages/check-quick-start.ts";
import { parseCodeBlocks } from "../packages/code-blocks.ts";
import { followGuide } from "../packages/follow-guide.ts";
import { copyRepository } from "../support/repository-copy.ts";

const readme = readFileSync("README.md", "utf8");
const [setup, post, ...steps] = parseCodeBlocks(readme);

test("the README's first code block has the build and test commands", () => {
  expect(setup?.text).toMatch(/^npm ci && npm run build .*\nnpm ci && npm test .*\n$/);
});

test("the README's rendered sentence has the accepted value of its Figure", () => {
  const sentence = post?.text.replace(/<Figure run="(.+)" at="\/(.+)" \/>/, (_, run, pointer) => {
    const file = `accepted/${run}/admission.json`;
    let value = JSON.parse(readFileSync(file, "utf8"));
    for (const key of pointer.split("/")) value = value[key];
    return `[${value}](${file})`;
  });
  expect(readme).toContain(`\n> ${sentence}`);
});

test("the README has fewer than 1,000 words", () => {
  expect(readme.split(/\s+/).length).toBeLessThan(1000);
});

test("the README's example of each program prints the output that it shows", () => {
  expect(steps.filter(({ attributes }) => attributes.has("output"))).toHaveLength(4);
  const { directory, remove } = copyRepository("readme");
  onTestFinished(remove);
  const { environment } = createReaderEnvironment();
  expect(followGuide(steps, { directory, environment })).toEqual(steps);
});
