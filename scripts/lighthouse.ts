import { execFile } from "node:child_process";
import { mkdir, writeFile } from "node:fs/promises";
import path from "node:path";
import { promisify } from "node:util";
import { command } from "@receipts/command-line/command-table.ts";
import { printError, printLine } from "@receipts/command-line/terminal.ts";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { z } from "zod";
import { inRoot } from "./common/paths.ts";
import { runAsScript } from "./common/run-command.ts";
import { installOnDemand } from "./dependencies/install-on-demand.ts";
import { findOrInstallBrowser } from "./install/browser.ts";
import { samplePagePaths } from "./pages/page-kinds.ts";
import { startPreview } from "./pages/preview.ts";

const categories = ["performance", "accessibility", "best-practices", "seo"] as const;
type Scores = Readonly<Record<(typeof categories)[number], number>>;

/** The scores of one run, and the failed audits in the categories that must score 100. */
type Measurement = { readonly scores: Scores; readonly failedAudits: readonly string[] };

/** The part of Lighthouse's report that is read here. */
const reportSchema = z.object({
  runtimeError: z.object({ message: z.string() }).optional(),
  categories: z.record(
    z.string(),
    z.object({
      score: z.number().nullable(),
      auditRefs: z.array(z.object({ id: z.string(), weight: z.number() })),
    }),
  ),
  audits: z.record(z.string(), z.object({ title: z.string(), score: z.number().nullable() })),
});

await runAsScript(
  command({
    name: "lighthouse",
    description:
      "Runs Lighthouse with mobile emulation on one page of each kind in dist/. Accessibility, best practices and SEO must score 100 in every run, and the median performance score must be at least 99. The scores are written to build/lighthouse.json. Lighthouse is installed on first use.",
    notes: `Exit codes: 0 every threshold is met; 1 a threshold is missed; 2 nothing could
be measured.`,
    flags: {
      runs: { valueName: "n", description: "number of runs per page", default: "5" },
      only: {
        valueName: "text",
        description: "only pages whose path contains this text",
        many: "repeated",
      },
    },
    run: ({ runs, only }) => measureAll(Number(runs), only),
  }),
);

async function measureAll(runs: number, only: readonly string[]): Promise<number> {
  const pages = samplePagePaths.filter(
    (page) => only.length === 0 || only.some((text) => page.includes(text)),
  );
  if (!Number.isInteger(runs) || runs < 1) {
    printError("lighthouse: --runs must be a positive integer, such as --runs 5");
    return 2;
  }
  const unmatched = only.find((text) => !pages.some((page) => page.includes(text)));
  if (unmatched !== undefined) {
    printError(
      `lighthouse: no page path contains ${unmatched}. Available pages: ${samplePagePaths.join(" ")}`,
    );
    return 2;
  }
  const packages = installOnDemand("scripts/lighthouse", "Lighthouse");
  const lighthouse = path.join(packages, "lighthouse", "cli", "index.js");
  const preview = await startPreview("dist");
  try {
    const results = [];
    for (const page of pages) {
      const measurements: Measurement[] = [];
      for (let run = 0; run < runs; run++)
        measurements.push(await measure(lighthouse, preview.url + page));
      const scores = summarizeScores(measurements.map((measurement) => measurement.scores));
      const failedAudits = [
        ...new Set(measurements.flatMap((measurement) => measurement.failedAudits)),
      ];
      printLine(
        `${meetsThresholds(scores) ? "met   " : "MISSED"}  ${categories.map((it) => `${it} ${scores[it]}`).join("  ")}  ${page}`,
      );
      for (const failedAudit of failedAudits) printError(`        ${failedAudit}`);
      // `faults` is the key for the failed audits in build/lighthouse.json.
      results.push({ page, runs, scores, faults: failedAudits });
    }
    await mkdir(inRoot("build"), { recursive: true });
    await writeFile(inRoot("build", "lighthouse.json"), `${JSON.stringify(results, null, 2)}\n`);
    return results.every(({ scores }) => meetsThresholds(scores)) ? 0 : 1;
  } catch (error) {
    printError(`lighthouse: ${getErrorMessage(error)}`);
    return 2;
  } finally {
    await preview.stop();
  }
}

/** Measures a page in a new browser, so that every cache is cold. Throws if Lighthouse reports no score. */
async function measure(lighthouse: string, url: string): Promise<Measurement> {
  const {
    categories: categoryResults,
    audits,
    runtimeError,
  } = await runLighthouse(lighthouse, url);
  const score = (name: string) => {
    const value = categoryResults[name]?.score;
    if (value === undefined || value === null)
      throw new Error(`${url}: no score for ${name}. ${runtimeError?.message ?? ""}`.trim());
    return Math.round(value * 100);
  };
  const scores = {
    performance: score("performance"),
    accessibility: score("accessibility"),
    "best-practices": score("best-practices"),
    seo: score("seo"),
  };
  const strictAudits = categories
    .slice(1)
    .flatMap((name) => categoryResults[name]?.auditRefs ?? []);
  const failedAudits = strictAudits.flatMap(({ id, weight }) => {
    const audit = audits[id];
    const hasFailed = weight > 0 && typeof audit?.score === "number" && audit.score < 1;
    return hasFailed ? [`${id}: ${audit.title}`] : [];
  });
  return { scores, failedAudits };
}

async function runLighthouse(
  lighthouse: string,
  url: string,
): Promise<z.infer<typeof reportSchema>> {
  const args = [
    url,
    "--quiet",
    "--output=json",
    `--only-categories=${categories.join(",")}`,
    "--chrome-flags=--headless=new --no-sandbox --disable-gpu --disable-quic",
    "--no-enable-error-reporting",
  ];
  const { stdout } = await promisify(execFile)(process.execPath, [lighthouse, ...args], {
    env: { ...process.env, CHROME_PATH: await findOrInstallBrowser() },
    maxBuffer: 2 ** 28,
  });
  return reportSchema.parse(JSON.parse(stdout));
}

/** Returns the median performance score, because it varies between runs, and the lowest score of each other category. */
function summarizeScores(measurements: readonly Scores[]): Scores {
  const worst = (name: keyof Scores) => Math.min(...measurements.map((scores) => scores[name]));
  const sorted = measurements.map(({ performance }) => performance).toSorted((a, b) => a - b);
  return {
    performance: sorted[Math.floor(sorted.length / 2)] ?? 0,
    accessibility: worst("accessibility"),
    "best-practices": worst("best-practices"),
    seo: worst("seo"),
  };
}

function meetsThresholds(scores: Scores): boolean {
  return (
    scores.performance >= 99 &&
    scores.accessibility === 100 &&
    scores["best-practices"] === 100 &&
    scores.seo === 100
  );
}
