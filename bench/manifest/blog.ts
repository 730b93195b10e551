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
import { type BenchmarkDefinition, pairSamples, type Sample } from "../harness/definition.ts";
import { withTemporaryDirectory } from "../harness/temporary-directory.ts";
import { measureWallTime, timeAlternatingWallClock } from "../harness/timing.ts";

// Times an author's loop in the starter blog, whose posts are Python notebooks that import pandas. Astro comes from the
// registry, and pandas from the `python3` on PATH.

const postCounts = [5, 50];

/** A page that has not shown a save after this time fails the benchmark. */
const waitMsMax = 120_000;

const { CI: _ci, GITHUB_ACTIONS: _actions, RECEIPTS_DEPLOY: _deploy, ...inherited } = process.env;
const env = { ...inherited, ASTRO_TELEMETRY_DISABLED: "1", ASTRO_DISABLE_UPDATE_CHECK: "true" };

/** The baseline of a saved cell is saved prose, which executes nothing. That of an unchanged `accept` is `rerun`. */
export const blogBenchmark: BenchmarkDefinition = {
  name: "blog",
  slow: true,
  roundsMax: 5,
  figures: postCounts.flatMap((count) => [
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
  measure: (rounds) =>
    withTemporaryDirectory(async (site) => {
      execFileSync("python3", ["-c", "import pandas"], { stdio: "pipe" });
      await installStarter(site);
      const figures: Record<string, readonly Sample[]> = {};
      for (const count of postCounts) {
        for (let number = 1; number <= count; number += 1) writePost(site, number);
        runReceipts(site, "accept");
        const tasks = ["accept", "rerun"].map((command) => () => runReceipts(site, command));
        const [accepts, reruns] = await timeAlternatingWallClock(tasks, rounds);
        figures[`manifest/pandas-accept-${count}`] = pairSamples(accepts, reruns);
        figures[`manifest/pandas-save-${count}`] = await timeSaves(site, rounds);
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
  const id = `post-${number}`;
  const cell = `import pandas as pd

print("Sum:", pd.read_csv("data.csv").amount.sum() + ${offset})`;
  const head = `---\ntitle: Post ${number}\ndate: 2026-01-01\nreceipt: ${id}\n---`;
  if (mkdirSync(path.join(site, id), { recursive: true }))
    writeFileSync(path.join(site, id, "data.csv"), "amount\n400\n600\n");
  writeFileSync(
    path.join(site, `src/posts/${id}.mdx`),
    `${head}\n\n\`\`\`{python}\n${cell}\n\`\`\`\n\n${prose}\n`,
  );
}

/** Times each save of the first post, until the development server's page has it. */
async function timeSaves(site: string, rounds: number): Promise<readonly Sample[]> {
  const port = String(await findFreePort());
  const args = ["node_modules/.bin/astro", "dev", "--host", "127.0.0.1", "--port", port];
  const server = spawn(process.execPath, args, { cwd: site, env, stdio: "ignore" });
  killOnExit(server, "KILL");
  const exited = once(server, "exit");
  const save = async (edit: Parameters<typeof writePost>[2], expected: string) => {
    // The server finishes the previous save and prepares the next one first, as it does while an author reads.
    await sleep(4000);
    return measureWallTime(() => {
      writePost(site, 1, edit);
      return waitForText(`http://127.0.0.1:${port}/posts/post-1/`, expected);
    });
  };
  try {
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
