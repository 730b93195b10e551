import { test } from "vitest";
import { buildEnginePackage } from "../../scripts/pack/engine-package.ts";
import { mkdocsAndJupyter } from "../../scripts/test-programs.ts";
import { checkQuickStart } from "./check-quick-start.ts";

test.skipIf(!mkdocsAndJupyter.isInstalled())(
  "the MkDocs and Jupyter recipes work with the packed package, and the page shows their actual output",
  async () => checkQuickStart(await buildEnginePackage(), "docs/receipts/recipes.md"),
);
