import { readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { createTemporaryDirectory } from "@receipts/disk/cleanup-on-exit.ts";
import { test } from "vitest";
import { django, psql, rails } from "../../scripts/install/test-programs.ts";
import { canSandbox } from "../support/can-sandbox.ts";
import { checkQuickStart } from "./check-quick-start.ts";
import { type CodeBlock, parseCodeBlocks } from "./code-blocks.ts";
import { getPackage } from "./packed.ts";

/** Each reader has a new home directory. With one cache for all, only the first waits for `initdb`. */
const XDG_CACHE_HOME = createTemporaryDirectory(path.join(tmpdir(), "quick-start-cache-"));

const readBlocks = (page: string) => parseCodeBlocks(readFileSync(`docs/race/${page}.md`, "utf8"));

const inSections = (blocks: readonly CodeBlock[], ...sections: string[]) =>
  blocks.filter(({ section }) => sections.includes(section));

/** Returns the blocks that install the example shop and save its files. */
const readShop = () =>
  readBlocks("applications").filter(
    ({ attributes, text }) => attributes.has("file") || text.includes("npm install"),
  );

/** Follows the selected blocks of a page, and compares the output that it and its translation show. */
async function checkPage(
  page: string,
  selectBlocks: (blocks: readonly CodeBlock[]) => readonly CodeBlock[],
): Promise<void> {
  checkQuickStart(await getPackage("yichus"), `docs/race/${page}.md`, [`docs/ja/race/${page}.md`], {
    variables: { XDG_CACHE_HOME, ...(canSandbox() ? {} : { YICHUS_RACE_NO_SANDBOX: "1" }) },
    selectBlocks,
  });
}

test.for([
  ["Django", django],
  ["Rails", rails],
] as const)(
  "the %s example works with the packed package, and the page shows its actual output",
  async ([section, program], { skip }) => {
    skip(!program.isInstalled(), `${program.name} is not installed`);
    await checkPage("frameworks", (blocks) => inSections(blocks, "Install", section));
  },
);

test.skipIf(!psql.isInstalled())(
  "the Node fix of docs/race/frameworks.md makes the race of the example shop pass",
  () => checkPage("frameworks", (blocks) => [...readShop(), ...inSections(blocks, "Node")]),
);

test.skipIf(!psql.isInstalled())(
  "the scan and the races of docs/race/applications.md find the bug in its example",
  () => checkPage("applications", (blocks) => blocks),
);

test.for([
  ["expect-no-race", ["Example", "Conflicts", "State outside the database"]],
  ["sql-files", ["Example"]],
  ["results", ["Diagnosis", "Verified fixes", "Apply the fix"]],
  ["search", ["Bounded checks", "Deadlocks inside statements"]],
  ["verdicts", ["Start times"]],
] as const)("docs/race/%s.md shows the actual output of its example", async ([page, sections]) => {
  const install = inSections(readBlocks("quick-start"), "Install");
  const raceFile = readBlocks("sql-files").filter(({ attributes }) => attributes.has("file"));
  await checkPage(page, (blocks) => [...install, ...raceFile, ...inSections(blocks, ...sections)]);
});

test.for(["verdicts", "scans"])(
  "docs/race/%s.md shows the actual output of its examples",
  async (page, { skip }) => {
    skip(!psql.isInstalled(), "psql is not installed");
    const raceFile = readBlocks("sql-files").filter(({ attributes }) => attributes.has("file"));
    await checkPage(page, (blocks) => [...readShop(), ...raceFile, ...blocks]);
  },
);
