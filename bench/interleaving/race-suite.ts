import { execFile, spawnSync } from "node:child_process";
import { chmodSync, mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { findInstallation } from "@receipts/postgres/installations.ts";
import { noSandboxVariable } from "../../solver/race/front-ends/applications/sandbox.ts";
import {
  type BenchmarkDefinition,
  type Measurements,
  MissingRequirementError,
} from "../harness/definition.ts";

const program = join(import.meta.dirname, "../../solver/main.ts");
const shop = `'${process.execPath}' scan-shop.mjs`;
const printPeakMemory = `data:text/javascript,process.on("exit", () => console.error("peak kB", process.resourceUsage().maxRSS))`;

/** Each request has to be recorded, so only the total time may follow the number of requests. */
const quantities = [
  { key: "time", unit: "s", limit: 10, en: "total time", ja: "合計時間" },
  { key: "races", unit: "s", limit: 1.5, en: "time of the races", ja: "競合テストの時間" },
  { key: "memory", unit: "MB", limit: 1.5, en: "peak memory", ja: "最大メモリ使用量" },
  { key: "disk", unit: "MB", limit: 1.5, en: "peak disk space", ja: "最大ディスク使用量" },
] as const;

type Usage = Record<(typeof quantities)[number]["key"], number>;

/** Scans a short and a long suite with the same ten routes. Half of the requests write. */
export const raceSuiteBenchmark: BenchmarkDefinition = {
  name: "race-suite",
  slow: true,
  roundsMax: 1,
  figures: quantities.map(({ key, unit, limit, en, ja }) => ({
    id: `interleaving/race-suite-${key}`,
    title: {
      en: `\`yichus race --scan\`: 2,000 requests, ${en}`,
      ja: `\`yichus race --scan\`：リクエスト2,000件の${ja}`,
    },
    unit,
    better: "less",
    reference: { en: "200 requests on the same routes", ja: "同じルートへのリクエスト200件" },
    target: { of: "ratio", limit },
  })),
  async measure(): Promise<Measurements> {
    if (findInstallation() === undefined) throw new MissingRequirementError("no-server");
    const [short, long] = [await measureScan(200), await measureScan(2000)];
    const figures = quantities.map(({ key }) => [
      `interleaving/race-suite-${key}`,
      [{ value: long[key], reference: short[key] }],
    ]);
    return { figures: Object.fromEntries(figures) };
  },
};

async function measureScan(count: number): Promise<Usage> {
  const directory = mkdtempSync(join(tmpdir(), "race-suite-"));
  // Under root, PostgreSQL runs as another user.
  chmodSync(directory, 0o755);
  const recorded = join(directory, "recorded");
  const scan = `${shop} suite ${count} && touch '${recorded}'`;
  const flags = ["--setup", `${shop} setup`, "--serve", `${shop} serve`, "--scan", scan];
  let disk = 0;
  const timer = setInterval(() => {
    disk = Math.max(disk, measureDirectory(directory));
  }, 1000);
  try {
    const start = Date.now();
    const { stdout, stderr } = await promisify(execFile)(
      process.execPath,
      ["--import", printPeakMemory, program, "race", ...flags],
      // The application connects only to the race's database, and not every machine has bubblewrap.
      {
        cwd: import.meta.dirname,
        env: { ...process.env, TMPDIR: directory, [noSandboxVariable]: "1" },
      },
    );
    if (!stdout.includes("15 races")) throw new Error(`the scan ran other races:\n${stdout}`);
    return {
      time: (Date.now() - start) / 1000,
      races: (Date.now() - statSync(recorded).mtimeMs) / 1000,
      memory: Number(/peak kB (\d+)/.exec(stderr)?.[1]) / 1024,
      disk,
    };
  } finally {
    clearInterval(timer);
    rmSync(directory, { recursive: true, force: true });
  }
}

/** Returns the size in megabytes. */
function measureDirectory(directory: string): number {
  const { stdout } = spawnSync("du", ["-sk", directory], { encoding: "utf8" });
  return Number.parseInt(stdout, 10) / 1024;
}
