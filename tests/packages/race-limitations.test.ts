import { readFileSync } from "node:fs";
import { test } from "vitest";
import { checkQuickStart } from "./check-quick-start.ts";
import { parseCodeBlocks } from "./code-blocks.ts";
import { getPackage } from "./packed.ts";

// Each example has a bug that a race misses. If a race starts to find one, remove that limitation from the page.

test("every example of docs/race/limitations.md passes its race, and prints the output that the page shows", async () => {
  const install = parseCodeBlocks(readFileSync("docs/race/quick-start.md", "utf8")).filter(
    ({ section }) => section === "Install",
  );
  checkQuickStart(
    await getPackage("yichus"),
    "docs/race/limitations.md",
    ["docs/ja/race/limitations.md"],
    { selectBlocks: (blocks) => [...install, ...blocks] },
  );
});
