/**
 * Source files that a release published under a path that no run or page uses any more, each with its current path.
 * The site keeps serving them at the released URL.
 */
export const movedSources: ReadonlyMap<string, string> = new Map([
  ["docs/evenly/verification.md", "docs/evenly/server.md"],
  ["races/claims.ts", "examples/ledger-races/claims.ts"],
]);
