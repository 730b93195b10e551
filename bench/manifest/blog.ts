import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { killOnExit } from "@receipts/disk/cleanup-on-exit.ts";
import { getPackageFileName } from "@receipts/formats/site/downloads.ts";
import { buildAstroPackage } from "../../scripts/pack/astro-package.ts";
import { buildEnginePackage } from "../../scripts/pack/engine-package.ts";
import { findFreePort } from "../../scripts/servers/free-port.ts";
import {
  type BenchmarkDefinition,
  type FigurePlan,
  pairSamples,
  type Sample,
} from "../harness/definition.ts";
import { withTemporaryDirectory } from "../harness/temporary-directory.ts";
import { measureWallTime, timeAlternatingWallClock } from "../harness/timing.ts";

// Times an author's loop in the starter blog, whose posts are Python notebooks that import pandas. Astro comes from the
// registry, and pandas and matplotlib from the `python3` on PATH.

const postCounts = [5, 50];

/** A page that has not shown a save after this time fails the benchmark. */
const waitMsMax = 120_000;

const { CI: _ci, GITHUB_ACTIONS: _actions, RECEIPTS_DEPLOY: _deploy, ...inherited } = process.env;
const env = { ...inherited, ASTRO_TELEMETRY_DISABLED: "1", ASTRO_DISABLE_UPDATE_CHECK: "true" };

/** The time that the first cell of the post with a chart takes. */
const slowSeconds = 4;

/**
 * The baseline of a saved cell is saved prose, which executes nothing. That of an unchanged `accept` is `rerun`. Below
 * a slow cell, that of an edit is one of the slow cell itself, and that of a typo is an edit.
 */
export const blogBenchmark: BenchmarkDefinition = {
  name: "blog",
  slow: true,
  roundsMax: 5,
  figures: [
    ...postCounts.flatMap((count): FigurePlan[] => [
      {
        id: `manifest/pandas-save-${count}`,
        unit: "ms",
        better: "less",
        target: { of: "value", limit: 700 },
      },
      {
        id: `manifest/pandas-accept-${count}`,
        unit: "ms",
        better: "less",
        target: { of: "ratio", limit: 1 },
      },
    ]),
    {
      id: "manifest/pandas-chart",
      unit: "ms",
      better: "less",
      target: { of: "ratio", limit: 0.25 },
    },
    { id: "manifest/pandas-typo", unit: "ms", better: "less", target: { of: "ratio", limit: 1 } },
  ],
  measure: (rounds) =>
    withTemporaryDirectory(async (site) => {
      execFileSync("python3", ["-c", "import pandas, matplotlib"], { stdio: "pipe" });
      // Without bubblewrap, no cell runs ahead, so the figures would time another feature.
      execFileSync("bwrap", ["--dev-bind", "/", "/", "true"], { stdio: "pipe" });
      await installStarter(site);
      const figures: Record<string, readonly Sample[]> = {};
      for (const count of postCounts) {
        for (let number = 1; number <= count; number += 1) writePost(site, number);
        runReceipts(site, "accept");
        const tasks = ["accept", "rerun"].map((command) => () => runReceipts(site, command));
        const [accepts, reruns] = await timeAlternatingWallClock(tasks, rounds);
        figures[`manifest/pandas-accept-${count}`] = pairSamples(accepts, reruns);
        figures[`manifest/pandas-save-${count}`] = await timeSaves(site, rounds);
        if (count === postCounts[0]) Object.assign(figures, await timeChartSaves(site, rounds));
      }
      return { figures };
    }),
};

async function installStarter(site: string): Promise<void> {
  const install = (...archives: readonly string[]) =>
    execFileSync("npm", ["install", "--no-audit", "--no-fund", ...archives], { cwd: site, env });
  const packages = [await buildEnginePackage(), await buildAstroPackage()];
  for (const { name, bytes } of packages)
    writeFileSync(path.join(site, getPackageFileName(name)), bytes);
  writeFileSync(path.join(site, "package.json"), "{}\n");
  install(...packages.map(({ name }) => `./${getPackageFileName(name)}`));
  execFileSync("git", ["init", "--quiet"], { cwd: site });
  runReceipts(site, "init", "--site");
  install();
  runReceipts(site, "remove", "primes", "primes/count", "primes/time");
  for (const name of ["primes", "src/posts/primes.mdx"])
    rmSync(path.join(site, name), { recursive: true });
}

function runReceipts(site: string, ...args: readonly string[]): void {
  execFileSync(process.execPath, ["node_modules/.bin/receipts", ...args], {
    cwd: site,
    env,
    stdio: "pipe",
  });
}

/** Writes a notebook that prints `Sum: ` and the sum of its data and `offset`. */
function writePost(site: string, number: number, { offset = 0, prose = "" } = {}): void {
  const cell = `import pandas as pd

print("Sum:", pd.read_csv("data.csv").amount.sum() + ${offset})`;
  writeNotebook(site, number, [cell], prose);
}

/** Makes the first post a chart below a slow cell. It prints `Chart` and both numbers. */
function writeChart(site: string, { load = 0, title = 0, frame = "df" }): void {
  const slow = `import time
import pandas as pd

df, load = pd.read_csv("data.csv"), ${load}
time.sleep(${slowSeconds})`;
  const chart = `#| fig-alt: The amounts.
import matplotlib.pyplot as plt

plt.plot(${frame}.amount)
plt.title("Sales ${title}")
print("Chart", load, ${title})`;
  writeNotebook(site, 1, [slow, chart], "");
}

function writeNotebook(site: string, number: number, cells: readonly string[], prose: string) {
  const id = `post-${number}`;
  const head = `---\ntitle: Post ${number}\ndate: 2026-01-01\nreceipt: ${id}\n---`;
  if (mkdirSync(path.join(site, id), { recursive: true }))
    writeFileSync(path.join(site, id, "data.csv"), "amount\n400\n600\n");
  const fences = cells.map((cell) => `\`\`\`{python}\n${cell}\n\`\`\``);
  writeFileSync(
    path.join(site, `src/posts/${id}.mdx`),
    `${[head, ...fences, prose].join("\n\n")}\n`,
  );
}

function timeSaves(site: string, rounds: number): Promise<readonly Sample[]> {
  return withServer(site, 4000, async (timeSave) => {
    const save = (edit: Parameters<typeof writePost>[2], expected: string) =>
      timeSave(() => writePost(site, 1, edit), expected);
    await save({}, "Sum: 1000");
    const samples: Sample[] = [];
    for (let offset = 1; offset <= rounds; offset += 1) {
      const value = await save({ offset }, `Sum: ${1000 + offset}`);
      samples.push({
        value,
        reference: await save({ offset, prose: `Edit ${offset}.` }, `Edit ${offset}.`),
      });
    }
    await save({}, "Sum: 1000");
    return samples;
  });
}

function timeChartSaves(site: string, rounds: number) {
  return withServer(site, (slowSeconds + 4) * 1000, async (timeSave) => {
    const save = (edit: Parameters<typeof writeChart>[1], expected: string) =>
      timeSave(() => writeChart(site, edit), expected);
    await save({}, "Chart 0 0");
    const [edits, typos]: [Sample[], Sample[]] = [[], []];
    for (let load = 1; load <= rounds; load += 1) {
      const reference = await save({ load }, `Chart ${load} 0`);
      // The first edit of the chart executes the slow cell too.
      await save({ load, title: 1 }, `Chart ${load} 1`);
      const value = await save({ load, title: 2 }, `Chart ${load} 2`);
      edits.push({ value, reference });
      typos.push({ value: await save({ load, frame: "fd" }, "NameError"), reference: value });
    }
    await timeSave(() => writePost(site, 1), "Sum: 1000");
    return { "manifest/pandas-chart": edits, "manifest/pandas-typo": typos };
  });
}

/** Starts a development server. `work` gets a function that times a save of the first post, until its page has a text. */
async function withServer<Result>(
  site: string,
  pauseMs: number,
  work: (timeSave: (save: () => void, expected: string) => Promise<number>) => Promise<Result>,
): Promise<Result> {
  const port = String(await findFreePort());
  const args = ["node_modules/.bin/astro", "dev", "--host", "127.0.0.1", "--port", port];
  const server = spawn(process.execPath, args, { cwd: site, env, stdio: "ignore" });
  killOnExit(server, "KILL");
  const exited = once(server, "exit");
  try {
    return await work(async (save, expected) => {
      // The server finishes the previous save and prepares the next one first, as it does while an author reads.
      await sleep(pauseMs);
      return measureWallTime(() => {
        save();
        return waitForText(`http://127.0.0.1:${port}/posts/post-1/`, expected);
      });
    });
  } finally {
    server.kill();
    await exited;
  }
}

async function waitForText(url: string, text: string): Promise<void> {
  const signal = AbortSignal.timeout(waitMsMax);
  const readPage = () =>
    fetch(url, { signal }).then(
      (response) => response.text(),
      () => "",
    );
  while (!(await readPage()).includes(text)) await sleep(50, undefined, { signal });
}
