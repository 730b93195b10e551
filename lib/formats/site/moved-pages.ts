/**
 * The paths of pages that a release published and that no longer exist, each with the path that has the topic now.
 * The site redirects them, and serves the new page's Markdown version at the old address.
 */
export const movedPages: ReadonlyMap<string, string> = new Map([
  ["hard-use", "docs/benchmarks#hard-use"],
  ["notes/how-the-ledger-works", "docs/evenly/how-it-works"],
  ["demos/anomalies", "blog/races#anomalies"],
  ["demos/races", "blog/races"],
  ["demos/break-it", "notes/how-admission-decides#negative-tests"],
  ["docs/admit/batches", "docs/admit/tables"],
  ["docs/admit/commands", "docs/admit/tables"],
  ["docs/admit/guarantees", "docs/admit/limitations"],
  ["docs/admit/library", "docs/admit/services#without-a-database"],
  ["docs/admit/writes", "docs/admit/rules#writes"],
  ["docs/bosatsu/editors", "docs/bosatsu#editors"],
  ["docs/bosatsu/library", "docs/bosatsu#library"],
  ["docs/bosatsu/tools", "docs/bosatsu#language-tools"],
  ["docs/connection-urls", "docs/admit/postgresql#connection-urls"],
  ["docs/evenly/commands", "docs/evenly/everyday-use"],
  ["docs/evenly/recipes", "docs/evenly/library"],
  ["docs/evenly/verification", "docs/evenly/server"],
  ["docs/race/diagnosis", "docs/race/results#diagnosis"],
  ["docs/race/django", "docs/race/frameworks#django"],
  ["docs/race/isolation", "docs/race/verdicts#isolation-levels"],
  ["docs/race/logins", "docs/race/applications#logins"],
  ["docs/race/node", "docs/race/frameworks#node"],
  ["docs/race/rails", "docs/race/frameworks#rails"],
  ["docs/race/replay", "docs/race/results#replay"],
  ["docs/race/report", "docs/race/results#report"],
  ["docs/race/suggest", "docs/race/results#verified-fixes"],
  ["docs/receipts/astro", "docs/receipts/markdown#astro"],
  ["docs/receipts/commands", "docs/receipts/inputs"],
  ["docs/receipts/files", "docs/receipts/inputs"],
  ["docs/receipts/pull-requests", "docs/receipts/teams#pull-requests"],
  ["docs/receipts/reproducible-output", "docs/receipts/inputs#reproducible-output"],
  ["docs/receipts/sandbox", "docs/receipts/limitations#sandbox"],
  ["docs/receipts/tracked-outputs", "docs/receipts/markdown#outputs-in-your-project"],
]);

/** The moved pages whose anchors and share links all work on the new page. Their redirects keep the fragment. */
export const mergedPages: ReadonlySet<string> = new Set([
  "demos/anomalies",
  "demos/races",
  "hard-use",
]);
