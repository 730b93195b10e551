import { test } from "vitest";
import { expectFinding, tamperings } from "./compare-rebuild.testing.ts";

// compare-rebuild.e2e.test.ts makes these changes together.

test.for(tamperings)(
  'a site with its copy in a subdirectory fails with the finding "%s" for %s alone',
  (row) => expectFinding(row, { path: "receipts" }),
);
