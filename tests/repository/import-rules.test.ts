import { spawnSync } from "node:child_process";
import {
  cpSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import os from "node:os";
import path from "node:path";
import { afterAll, expect, test } from "vitest";
import { importRules } from "../../scripts/checks/import-rules.ts";
import { resolveTool } from "../../scripts/checks/static-checks.ts";
import { inRoot } from "../../scripts/common/paths.ts";
import { generatedFile, renderBiomeConfig } from "../../scripts/generate/import-rules.ts";

// Each entry has a file, an import that is forbidden in it, and part of the expected linter message. The files are
// created in a directory that otherwise contains only the linter's configuration.
const violations = [
  ["lib/formats/a.ts", "../../solver/index.ts", "imports no other part"],
  ["lib/formats/b.ts", "node:fs", "imports no other part"],
  ["lib/formats/text/sync-digest.ts", "@receipts/disk/read.ts", "imports no other part"],
  ["lib/grammar/a.ts", "../../site/highlight/roles.ts", "imports no other part"],
  ["site/highlight/a.ts", "../../integrations/astro/chart/chart-data.ts", "through its exports"],
  ["lib/markup/a.ts", "@receipts/astro/views/names.ts", "imports no program"],
  ["lib/disk/a.ts", "@receipts/formats/text/digest.ts", "imports no other part"],
  ["lib/command-line/a.ts", "yichus", "imports no program"],
  ["lib/command-line/b.ts", "node:fs", "runs in a browser"],
  ["lib/command-line/run-in-shell.ts", "../../ledger/main.ts", "imports no program"],
  ["solver/admission/c.ts", "@receipts/disk/read.ts", "Admission imports only"],
  ["solver/commands/b.ts", "@receipts/disk/read.ts", "no file system"],
  ["ledger/journal/b.ts", "@receipts/disk/read.ts", "does not import the solver"],
  ["solver/bosatsu/parse/a.ts", "../check/check.ts", "Phases meet"],
  ["solver/bosatsu/check/types/a.ts", "../../parse/parse.ts", "Phases meet"],
  ["solver/bosatsu/report/a.ts", "@receipts/formats/solver/scenario.ts", "Phases meet"],
  ["solver/bosatsu/tree/a.ts", "../parse/parse.ts", "tree/ defines data"],
  ["solver/bosatsu/inspect/a.ts", "../evaluate/evaluate.ts", "evaluates nothing"],
  ["solver/bosatsu/a.ts", "../admission/admit.ts", "connect the compiler phases"],
  ["solver/bosatsu/b.ts", "node:fs", "connect the compiler phases"],
  ["solver/orders/a.ts", "../bosatsu/compile.ts", "order engine"],
  ["solver/admission/a.ts", "node:fs", "Admission imports only"],
  ["solver/admission/b.ts", "@receipts/command-line/context.ts", "Admission imports only"],
  ["solver/interleaving/a.ts", "../admission/admit.ts", "interleaving checker imports only"],
  ["solver/interleaving/b.ts", "node:fs", "interleaving checker imports only"],
  ["race/scheduler/a.ts", "../../solver/bosatsu/compile.ts", "independent of Bosatsu"],
  ["race/database/a.ts", "../../../scripts/servers/postgres.ts", "starts its own server"],
  ["race/a.ts", "./sql/tokens.ts", "Only sql/ reads"],
  ["race/front-ends/proxy/a.ts", "../../sql/tokens.ts", "Only sql/ reads"],
  ["race/front-ends/proxy/z.ts", "@receipts/postgres/sql-tokens.ts", "Only sql/ reads"],
  ["race/sql/a.ts", "../database/session.ts", "order of raceOrder"],
  ["race/database/b.ts", "./rows/plan.ts", "order of raceOrder"],
  ["race/result/diagnosis/a.ts", "../text/text.ts", "order of raceOrder"],
  ["race/front-ends/applications/a.ts", "../scan/scan.ts", "order of raceOrder"],
  ["race/front-ends/files/a.ts", "../race-input.ts", "order of raceOrder"],
  ["race/front-ends/a.ts", "../race-task.ts", "order of raceOrder"],
  ["race/drivers/suggest/a.ts", "../../expect-no-race.ts", "order of raceOrder"],
  [
    "solver/admission/postgres/a.ts",
    "../../../race/expect-no-race.ts",
    "database writer imports only",
  ],
  ["solver/admission/postgres/queue/a.ts", "../index.ts", "imports go one way"],
  ["solver/admission/postgres/commit/a.ts", "../queue/batcher.ts", "imports go one way"],
  ["solver/admission/postgres/table/a.ts", "../commit/model.ts", "imports go one way"],
  ["solver/admission/postgres/session.ts", "./table/table.ts", "imports go one way"],
  ["solver/program/a.ts", "../orders/groups.ts", "decides nothing"],
  ["solver/certificate/a.ts", "../admission/admit.ts", "trusts no part of the solver"],
  ["solver/certificate/b.ts", "node:fs", "trusts no part of the solver"],
  ["solver/main.ts", "../../ledger/main.ts", "does not import the ledger"],
  ["solver/index.ts", "node:fs", "no file system"],
  ["solver/commands/a.ts", "@receipts/command-line/run-in-shell.ts", "no file system"],
  ["ledger/a.ts", "../../solver/index.ts", "does not import the solver"],
  ["ledger/journal/a.ts", "node:fs", "does not import the solver"],
  ["scripts/a.ts", "yichus/command-line.ts", "does not import them"],
  ["site/pages/a.ts", "yichus/command-line.ts", "Only site/workers/"],
  ["site/components/a.ts", "../../scripts/rerun.ts", "Only site/workers/"],
  ["site/workers/a.ts", "../../scripts/rerun.ts", "no script"],
  ["site/workers/b.ts", "evenly/audit/verify.ts", "browser entry points"],
  ["site/workers/d.ts", "yichus/admission/admit.ts", "browser entry points"],
  ["site/workers/c.ts", "../../solver/bosatsu/compile.ts", "browser entry points"],
  ["integrations/astro/a.ts", "../../site/data/runs.ts", "for any site"],
  ["integrations/vscode/a.ts", "../../scripts/common/paths.ts", "no script and no page"],
  ["engine/b.ts", "../race/search/search.ts", "runs any program"],
  ["solver/admission/d.ts", "./postgres/session.ts", "Admission imports only"],
  ["solver/admission/postgres/inspect/a.ts", "../commit/model.ts", "imports go one way"],
  ["solver/admission/postgres/commit/b.ts", "../guarded/row-check.ts", "imports go one way"],
  ["solver/admission/postgres/guarded/a.ts", "../loop/send-loop.ts", "imports go one way"],
  ["solver/admission/postgres/loop/a.ts", "../faults/bisect.ts", "imports go one way"],
  ["solver/admission/postgres/faults/a.ts", "../queue/batcher.ts", "imports go one way"],
  ["scripts/b.ts", "yichus", "does not import them"],
  ["lib/formats/json/a.ts", "../../disk/read.ts", "imports no other part"],
  ["lib/postgres/a.ts", "yichus", "imports no other part"],
  ["engine/a.ts", "../solver/index.ts", "runs any program"],
  ["engine/git/a.ts", "yichus", "runs any program"],
  ["engine/privacy/a.ts", "../runs/pipeline.ts", "only in the order"],
  ["engine/runs/a.ts", "../accept/changes.ts", "only in the order"],
  ["engine/runs/execution/a.ts", "../discovery/confirm.ts", "only in the order"],
  ["engine/runs/index.ts", "../watch/watch-files.ts", "only in the order"],
  ["engine/audit/a.ts", "../entry-points/runs.ts", "only in the order"],
  ["engine/runs/cache/a.ts", "../pipeline.ts", "only in the order"],
  ["ledger/reads/a.ts", "../report/log-text.ts", "order of ledgerOrder"],
  ["ledger/operations/a.ts", "../import-export/csv.ts", "order of ledgerOrder"],
  ["ledger/operations/input/a.ts", "../write/run-write.ts", "order of ledgerOrder"],
  ["ledger/operations/write/a.ts", "../add.ts", "order of ledgerOrder"],
  ["ledger/store/local/a.ts", "../../journal/keys.ts", "order of ledgerOrder"],
  ["ledger/backup/a.ts", "../commands/output.ts", "order of ledgerOrder"],
  ["ledger/commands/a.ts", "yichus", "does not import the solver"],
  ["solver/bosatsu/evaluate/hosts/a.ts", "../../parse/parse.ts", "A host function"],
  ["bench/ledger/a.ts", "../../ledger/journal/append.ts", "A benchmark times"],
  ["bench/ledger/b.ts", "evenly/journal/append.ts", "A benchmark times"],
  ["bench/admission/a.ts", "../../solver/admission/postgres/index.ts", "A benchmark times"],
  ["bench/interleaving/a.ts", "../../race/database/start-server.ts", "A benchmark times"],
  ["bench/manifest/a.ts", "receipts/runs/index.ts", "A benchmark times"],
  ["bench/harness/a.ts", "../../engine/runs/index.ts", "A benchmark times"],
  ["bench/command.ts", "../engine/runs/index.ts", "A benchmark times"],
] as const;

const allowedImports = [
  ["engine/a.test.ts", "yichus"],
  ["ledger/operations/b.ts", "./write/run-write.ts"],
  ["ledger/backup/b.ts", "node:fs"],
  ["bench/ledger/c.ts", "evenly"],
  ["bench/admission/b.ts", "yichus/postgres"],
  ["bench/ledger/prepare.ts", "../../ledger/journal/append.ts"],
  ["race/sql/a.testing.ts", "../race-task.ts"],
  ["race/database/rows/a.ts", "../session.ts"],
  ["race/front-ends/b.ts", "./scan/scan.ts"],
  ["race/front-ends/scan/a.ts", "../applications/settings.ts"],
] as const;

// In each cycle, `first.ts` imports `second.ts` with a different kind of import. `second.ts` always uses an ordinary
// import.
const cycles = [
  ["value", 'import { second } from "./second.ts";'],
  ["type", 'import type { Second } from "./second.ts";'],
  ["type-export", 'export type { Second } from "./second.ts";'],
  ["dynamic", 'export const loadSecond = () => import("./second.ts");'],
] as const;

const directory = mkdtempSync(path.join(os.tmpdir(), "receipts-rules-"));
afterAll(() => rmSync(directory, { recursive: true, force: true }));
for (const file of ["biome.json", generatedFile]) cpSync(inRoot(file), path.join(directory, file));
const writeSourceFile = (file: string, text: string) => {
  mkdirSync(path.dirname(path.join(directory, file)), { recursive: true });
  writeFileSync(path.join(directory, file), `${text}\n`);
};
for (const [file, imported] of [...violations, ...allowedImports]) {
  writeSourceFile(file, `import "${imported}";`);
}
for (const [kind, statement] of cycles) {
  writeSourceFile(`ledger/${kind}/first.ts`, `${statement}\nexport const first = 1;`);
  writeSourceFile(
    `ledger/${kind}/second.ts`,
    'import { first } from "./first.ts";\nexport const second = first;\nexport type Second = number;',
  );
}
const { stderr } = spawnSync(
  resolveTool("biome"),
  ["lint", "--max-diagnostics=none", "--colors=off", "."],
  {
    cwd: directory,
    encoding: "utf8",
  },
);

const getDiagnostics = (file: string) =>
  stderr
    .split(/^(?=\S+:\d+:\d+ lint)/m)
    .filter((diagnostic) => diagnostic.startsWith(`${file}:`))
    .join("\n");

test.for(violations)("%s may not import %s", ([file, , message]) => {
  expect(getDiagnostics(file)).toContain(message);
});

test.for(cycles)("a cycle closed by a %s import is rejected", ([kind]) => {
  expect(getDiagnostics(`ledger/${kind}/second.ts`)).toContain("noImportCycles");
});

test("every import rule is triggered by one of the sample violations", () => {
  expect(importRules.filter(({ message }) => !stderr.includes(message))).toEqual([]);
});

test.for(allowedImports)("%s may import %s", ([file]) => {
  expect(getDiagnostics(file)).toBe("");
});

test("every directory with sources of the race checker has a place in the order", () => {
  const sources = globSync("race/*/**/*.ts", { cwd: inRoot(".") });
  const ordered = importRules.flatMap(({ files }) => files);
  expect(sources).not.toEqual([]);
  expect(sources.filter((file) => !ordered.includes(`${path.dirname(file)}/*.ts`))).toEqual([]);
});

test("every directory of the ledger and of its operations has a place in the order", () => {
  const sources = globSync(["ledger/*/*.ts", "ledger/operations/*/*.ts"], { cwd: inRoot(".") });
  const ordered = importRules.flatMap(({ files }) => files);
  const directories = [...new Set(sources.map((file) => path.dirname(file)))].sort();
  expect(directories.filter((directory) => !ordered.includes(`${directory}/**`))).toEqual([
    "ledger/migrations",
    "ledger/testing",
  ]);
});

test("the generated linter configuration matches the table of import rules", () => {
  expect(readFileSync(inRoot(generatedFile), "utf8")).toBe(renderBiomeConfig());
});
