import { globSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";

// SQL that a reader can copy must have run in the build. These tests are in the end-to-end set, so that a fork's own
// listings do not stop its deploy.

type Run = { id: string; recorded?: unknown; materials: { name: string }[] };

const read = (file: string) => readFileSync(file, "utf8");
const runs = (JSON.parse(read("deploy-manifest.json")).runs as Run[]).filter(
  ({ recorded }) => recorded === undefined,
);
const inputs = new Set(runs.flatMap(({ materials }) => materials.map(({ name }) => name)));
const sqlFence =
  /^[ \t>]*(?:[-*] |\d+\. )?(?:`{3,}|~{3,}) *\{?(?:p?sql|(?:pl)?pgsql|postgres(?:ql)?)\b.*/gim;

/** Lists the lines at which a page shows SQL that is neither an executed cell nor an excerpt of a file that runs. */
function findUnexecutedSql(text: string): number[] {
  const receipt = /^receipt: (.+)$/m.exec(text)?.[1];
  const isNotebook = runs.some(({ id }) => id === receipt);
  const isCell = (fence: string) => isNotebook && fence.startsWith("```{psql}");
  // Every run of evenly applies the migrations.
  const isExecuted = (file: string) => inputs.has(file) || file.startsWith("ledger/migrations/");
  const fences = [...text.matchAll(sqlFence)].filter(([fence]) => !isCell(fence));
  const excerpts = [...text.matchAll(/<Excerpt\b[^>]*?file="([^"]+\.sql)"/g)].filter(
    ([, file = ""]) => !isExecuted(file),
  );
  return [...fences, ...excerpts].map(({ index }) => text.slice(0, index).split("\n").length);
}

test("all SQL in content/ is a cell or an excerpt of a file that the build executes", () => {
  const pages = globSync("content/**/*.{md,mdx}").sort();
  expect(pages).not.toEqual([]);
  expect(
    pages.flatMap((page) => findUnexecutedSql(read(page)).map((line) => `${page}:${line}`)),
    "This SQL has not run. Make it a {psql} cell and accept the page, or show a run's input with <Excerpt>",
  ).toEqual([]);
});

const notebook = "receipt: content/demos/positions";

test.for([
  ["an sql fence", "", "```sql", [2]],
  ["an sql fence in a notebook", notebook, "```sql", [2]],
  ["an indented fence in capitals", "", "  ~~~PostgreSQL title", [2]],
  ["a cell outside a notebook", "", "```{psql}", [2]],
  ["a cell of a notebook that has no run", "receipt: missing", "```{psql}", [2]],
  ["an excerpt of a file that no run reads", "", '<Excerpt file="a.sql" />', [2]],
  ["a cell", notebook, "```{psql}\n--| output: false", []],
  ["an excerpt of an input", "", '<Excerpt file="content/demos/race/last-ticket.sql" />', []],
] as const)("the check of SQL judges %s", ([, frontMatter, text, lines]) => {
  expect(findUnexecutedSql(`${frontMatter}\n${text}\n`)).toEqual(lines);
});
