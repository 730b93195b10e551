import { hash } from "node:crypto";
import fs from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { parseCodeBlocks } from "./code-blocks.ts";
import { refreshExamples } from "./refresh-examples.ts";

const formatPage = (title: string, output: string) =>
  `# ${title}\n\n\`\`\`text output\n${output}\n\`\`\`\n`;
const formatTranslation = (output: string, original: string) =>
  `${formatPage("例", output)}\n<!-- original sha256: ${hash("sha256", original)} -->\n`;

const oldPage = formatPage("Example", "old");
const newPage = formatPage("Example", "new");
const earlierPage = formatPage("Earlier title", "old");

test.for([
  ["renews the digest of a current translation", oldPage, newPage],
  ["keeps the digest of an outdated translation", earlierPage, earlierPage],
] as const)("a refresh of the examples %s", ([, originalBefore, originalAfter]) => {
  const directory = fs.mkdtempSync(path.join(tmpdir(), "refresh-examples-"));
  onTestFinished(() => fs.rmSync(directory, { recursive: true }));
  const page = path.join(directory, "en.md");
  const translation = path.join(directory, "ja.md");
  fs.writeFileSync(page, oldPage);
  fs.writeFileSync(translation, formatTranslation("old", originalBefore));
  refreshExamples(page, [translation], parseCodeBlocks(newPage));
  expect(fs.readFileSync(page, "utf8")).toBe(newPage);
  expect(fs.readFileSync(translation, "utf8")).toBe(formatTranslation("new", originalAfter));
});
