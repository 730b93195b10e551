import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { packageFile } from "@receipts/formats/site/take-home.ts";
import { expect, onTestFinished, test } from "vitest";
import { enginePackage } from "../../scripts/pack/engine-package.ts";
import { programPackage } from "../../scripts/pack/program-package.ts";
import { withDownloads } from "../../site/docs/links.ts";
import { codeBlocksOf, withCodeBlocks } from "./code-blocks.ts";
import { followGuide } from "./follow-guide.ts";

const updates = process.env["UPDATE_CASES"] === "1" && process.env["CI"] === undefined;
const refresh = "To refresh it: UPDATE_CASES=1 npx vitest run tests/packages/quick-starts.test.ts";

const guides = [
  ["race", () => programPackage("yichus")],
  ["admit", () => programPackage("yichus")],
  ["evenly", () => programPackage("evenly")],
  ["receipts", enginePackage],
] as const;

/** Creates an empty npm project, and the environment of a reader who has no clone and no registry. */
function newReader() {
  const home = mkdtempSync(path.join(tmpdir(), "quick-start-"));
  onTestFinished(() => rmSync(home, { recursive: true, force: true }));
  const directory = path.join(home, "project");
  mkdirSync(directory);
  writeFileSync(path.join(directory, "package.json"), "{}\n");
  const folders = (process.env["PATH"] ?? "").split(path.delimiter);
  const outside = folders.filter((folder) => !folder.includes("node_modules"));
  const environment = {
    HOME: home,
    PATH: [path.dirname(process.execPath), ...outside].join(path.delimiter),
    POSTGRES_BINDIR: process.env["POSTGRES_BINDIR"],
    npm_config_offline: "true",
    npm_config_audit: "false",
    npm_config_update_notifier: "false",
  };
  return { home, directory, environment };
}

test.for(guides)(
  "the %s quick start works from the packed package and shows the real output in both languages",
  async ([name, pack]) => {
    const reader = newReader();
    const packed = await pack();
    const archive = path.join(reader.home, packageFile(packed.name, packed.version));
    writeFileSync(archive, packed.bytes);
    const original = `docs/${name}/quick-start.md`;
    const written = codeBlocksOf(readFileSync(original, "utf8"));
    // The install line runs as the site shows it, with the download.
    const published = written.map((block) => ({
      ...block,
      text: withDownloads(block.text, [pathToFileURL(archive).href]),
    }));
    const followed = followGuide(published, reader);
    expect(followed.some(({ attributes }) => attributes.has("output"))).toBe(true);
    const blocks = written.map((block, at) =>
      block.attributes.has("output") ? (followed[at] ?? block) : block,
    );
    for (const file of [original, `docs/ja/${name}/quick-start.md`]) {
      const page = readFileSync(file, "utf8");
      if (updates) writeFileSync(file, withCodeBlocks(page, blocks));
      else expect(page, `${file} is out of date. ${refresh}`).toBe(withCodeBlocks(page, blocks));
    }
  },
);

test.for([
  ["a command that fails", "```sh\nfalse\ntrue\n```", "exited with code 1 instead of 0"],
  ["a command that should fail", "```sh exit=1\ntrue\n```", "exited with code 0 instead of 1"],
  ["an untested block", "```js\n1\n```", "a block must be sh"],
  ["a diff that does not apply", "```diff file=package.json\n-a\n+b\n```", "exactly one place"],
  [
    "a missing excerpt",
    '```sh\necho a\n```\n```text output from="b"\n```',
    "no line of the output",
  ],
] as const)("following a guide rejects %s", ([, guide, message]) => {
  expect(() => followGuide(codeBlocksOf(guide), newReader())).toThrow(message);
});
