import { type ChildProcess, spawn } from "node:child_process";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { encodeRerunReport, rerunReportSchema } from "@receipts/formats/engine/rerun-report.ts";
import { afterAll, beforeAll, expect, test } from "vitest";
import { findFreePort } from "../../scripts/servers/free-port.ts";
import { nightly } from "../support/nightly.ts";
import { copyRepository, getInheritedEnv, root } from "../support/repository-copy.ts";

// Tests the pages of a build that did not execute the runs of their race players. A player whose runs were executed
// rightly says so, so each player of these pages has a run in this list.

const notRunIds = [
  "race/last-ticket",
  "race/relay-by-number",
  "race/relay-by-position",
  "race/shop/last-ticket",
];
const copy = copyRepository("checkout");
let server: ChildProcess | undefined;
let origin = "";
let reproducedCount = 0;
let recordedCount = 0;

beforeAll(async () => {
  const artifacts = path.join(copy.directory, "artifacts");
  cpSync(path.join(root, "artifacts"), artifacts, { recursive: true });
  const file = path.join(artifacts, "rerun.json");
  const report = rerunReportSchema.parse(JSON.parse(readFileSync(file, "utf8")));
  const runs = report.runs.map((run) => {
    if (run.verdict === "recorded") return run;
    return {
      ...run,
      verdict: notRunIds.includes(run.id) ? ("unavailable" as const) : ("good" as const),
    };
  });
  writeFileSync(file, encodeRerunReport({ ...report, runs }));
  recordedCount = runs.filter(({ verdict }) => verdict === "recorded").length;
  reproducedCount = runs.length - notRunIds.length - recordedCount;

  const port = await findFreePort();
  origin = `http://127.0.0.1:${port}`;
  const options = { logLevel: "error", server: { port, host: "127.0.0.1" } };
  const script = `await (await import("astro")).dev(${JSON.stringify(options)}); process.send("ready");`;
  const child = spawn(process.execPath, ["--input-type=module", "--eval", script], {
    cwd: copy.directory,
    env: { ...getInheritedEnv(), ASTRO_TELEMETRY_DISABLED: "1" },
    stdio: ["ignore", "ignore", "inherit", "ipc"],
  });
  server = child;
  await new Promise((resolve, reject) => child.on("message", resolve).on("exit", reject));
});
afterAll(() => {
  server?.kill();
  copy.remove();
});

const pages = ["", "audit/", "runs/race/shop/last-ticket/", ...nightly("blog/why-the-watermark/")];
const executionClaimPattern =
  /when this site was built|were reproduced for this build|did not reproduce|program (ran|wrote)|Every other run started|ビルド時に(PostgreSQL|、)|このビルドで再現しました|違う実行があります|置いたフォルダーで実行しました/;

test.for(["en", "ja"].flatMap((language) => pages.map((page) => `${language}/${page}`)))(
  "/%s counts the runs that were not executed in a neutral colour, and does not say that they ran",
  async (page) => {
    const html = await (await fetch(`${origin}/${page}`)).text();
    const [, mark, summary] = /<a class="tally mark (\w+)"[^>]*>\s*(.*?)\s*<\/a>/s.exec(html) ?? [];
    expect([mark, summary]).toEqual([
      "unavailable",
      page.startsWith("en")
        ? `${reproducedCount} reproduced, ${recordedCount} recorded, ${notRunIds.length} not run`
        : `再現済み${reproducedCount}件、事前に計測${recordedCount}件、未実行${notRunIds.length}件`,
    ]);
    expect(executionClaimPattern.exec(html)?.[0]).toBeUndefined();
  },
);
