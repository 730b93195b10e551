import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { createReaderEnvironment } from "../packages/check-quick-start.ts";
import { parseCodeBlocks } from "../packages/code-blocks.ts";
import { followGuide } from "../packages/follow-guide.ts";
import { copyRepository } from "../support/repository-copy.ts";

const [setup, pathSetup, ...examples] = parseCodeBlocks(readFileSync("README.md", "utf8"));

test("the README's first code block has the build and test commands", () => {
  expect(setup?.text).toMatch(/^npm ci && npm run build .*\nnpm ci && npm test .*\n$/);
});

test("the README's examples run in a clone and print the output that it shows", () => {
  expect(examples.filter(({ attributes }) => attributes.has("output"))).toHaveLength(3);
  const { directory, remove } = copyRepository("readme");
  onTestFinished(remove);
  const { environment } = createReaderEnvironment();
  // Each block gets its own shell, so the variable is passed on here.
  const PATH = execFileSync("sh", ["-c", `${pathSetup?.text}printf %s "$PATH"`], {
    cwd: directory,
    env: environment,
    encoding: "utf8",
  });
  expect(followGuide(examples, { directory, environment: { ...environment, PATH } })).toEqual(
    examples,
  );
});
