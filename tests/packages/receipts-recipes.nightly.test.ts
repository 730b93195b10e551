import { test } from "vitest";
import { mkdocsAndJupyter } from "../../scripts/install/test-programs.ts";
import { checkQuickStart } from "./check-quick-start.ts";
import { getPackage } from "./packed.ts";

test.skipIf(!mkdocsAndJupyter.isInstalled())(
  "the MkDocs and Jupyter recipes work with the packed package, and the page shows their actual output",
  async () =>
    checkQuickStart(await getPackage("receipts"), "docs/receipts/recipes.md", [
      "docs/ja/receipts/recipes.md",
    ]),
);
