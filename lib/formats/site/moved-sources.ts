/**
 * Source files that a release published under a path that no run or page uses any more, each with its current path.
 * The site keeps serving them at the released URL.
 */
export const movedSources: ReadonlyMap<string, string> = new Map([
  ["docs/evenly/verification.md", "docs/evenly/server.md"],
  ["races/claims.ts", "examples/ledger-races/claims.ts"],
  ["solver/admission/postgres/commit/bisect.ts", "solver/admission/postgres/faults/bisect.ts"],
  [
    "solver/admission/postgres/commit/server-loop.ts",
    "solver/admission/postgres/commit/repeat-statements.ts",
  ],
  [
    "solver/admission/postgres/guarded/row-test.ts",
    "solver/admission/postgres/guarded/row-check.ts",
  ],
]);
