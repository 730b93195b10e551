import { spawnSync } from "node:child_process";
import fs from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import type { Job, Outcome } from "@receipts/formats/site/browser-job.ts";
import { afterAll, expect, test } from "vitest";
import { bundleRerun } from "./bundle.ts";
import { findProblem } from "./prove.ts";

// Node is the oracle: each script is executed there first, and the proof compares the runtime with that outcome.

type Files = Readonly<Record<string, string>>;

const scratch = fs.realpathSync(fs.mkdtempSync(path.join(tmpdir(), "prove-")));
afterAll(() => fs.rmSync(scratch, { recursive: true }));

const bundle = await bundleRerun();
const prover = { runtime: bundle.files.runtime, cacheDirectory: path.join(scratch, "cache") };

/** The first file is the script. */
function createJob(files: Files): Job {
  return {
    args: [Object.keys(files)[0] ?? "", "an argument"],
    directory: ".",
    environment: { UNIT: "m" },
    files: Object.entries(files).map(([name, text]) => [name, Buffer.from(text)]),
  };
}

function runInNode({ args, environment, files }: Job): Outcome {
  const cwd = fs.mkdtempSync(path.join(scratch, "run-"));
  for (const [name, bytes] of files) {
    fs.mkdirSync(path.dirname(path.join(cwd, name)), { recursive: true });
    fs.writeFileSync(path.join(cwd, name), bytes);
  }
  const env = { ...environment, TZ: "UTC", LC_ALL: "en_US.UTF-8" };
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd, env });
  const written = fs
    .globSync("out*", { cwd })
    .map((name) => [name, fs.readFileSync(path.join(cwd, name))] as const);
  return {
    exitCode: status ?? -1,
    outputs: new Map([["stdout.txt", stdout], ["stderr.txt", stderr], ...written]),
  };
}

function check(files: Files): Promise<string | undefined> {
  const job = createJob(files);
  return findProblem(prover, job, runInNode(job));
}

// biome-ignore format: one script per line
test.for<readonly [string, Files]>([
  ["ES modules, import.meta and files", {
    "src/main.mjs": `#!/usr/bin/env node
      import fs, { readFileSync } from "node:fs";
      import { readFile } from "node:fs/promises";
      import * as path from "node:path";
      import { fileURLToPath } from "node:url";
      import data from "./data.json" with { type: "json" };
      const __dirname = path.dirname(fileURLToPath(import.meta.url));
      const { twice } = await import("./twice" + ".mjs");
      console.log(twice(data.n), path.basename(__dirname), process.argv.slice(2), process.env.UNIT);
      console.log(await readFile(new URL("木 #1.txt".replace("#", "%23"), import.meta.url), "utf8"));
      console.error(fs.readdirSync("src"), fs.existsSync("none"), readFileSync("src/data.json").length);
      fs.writeFileSync("out.bin", Uint8Array.of(0, 255));
      fs.appendFileSync("out.bin", "é");`,
    "src/twice.mjs": "\uFEFFexport const twice = (n) => 2 * n;\r\n",
    "src/data.json": '{ "n": 21 }',
    "src/木 #1.txt": "杉\r\n",
  }],
  ["CommonJS, readline, timers and an exit code", {
    "main.js": `const fs = require("fs");
      total = require("./start");
      const lines = require("readline").createInterface({ input: fs.createReadStream("n.txt"), crlfDelay: Infinity });
      lines.on("line", (line) => (total += Number(line))).on("close", () => {
        clearTimeout(setTimeout(() => console.log("never")));
        setTimeout(() => { console.log(total, require.main === module); process.exit(3); }, 30);
        setTimeout(() => process.stdout.write("first "), 1);
      });`,
    "start.js": "module.exports = 100;",
    "n.txt": "1\r\n2\r\n",
  }],
  ["TypeScript, console.table, locales and dates", {
    "main.mts": `import type { Stats } from "node:os";
      const rows: { name: string; n?: number }[] = [{ name: "杉", n: 1234.5 }, { name: "elm" }];
      console.table(rows.toSorted((a, b) => a.name.localeCompare(b.name)));
      console.log(new Map([[1n, new Set(rows)]]), rows[0]!.n!.toLocaleString());
      console.log(new Date(2020, 1, 29, 23).toLocaleString(), new Date("2020-01-01 10:00").getHours());`,
  }],
  ["the module type of the nearest package", {
    "src/main.js": `await (null);
      console.log((function () { return typeof this; })());`,
    "package.json": '\uFEFF{ "type": "module" }',
  }],
  ["CommonJS files inside a package of modules", {
    "main.cjs": 'total = require("./old/start.js"); console.log(total);',
    "package.json": '{ "type": "module" }',
    "old/package.json": "{}",
    "old/start.js": "start = 100; module.exports = start;",
  }],
  ["exact and rounded Math results", {
    "main.mjs": `const { pow, log10, log, cbrt, hypot, cos, exp } = Math;
      console.log(pow(2, 10), pow(3, 30), pow(10, 22), pow(2, -200), pow(1.1, 2), log10(1000), cbrt(27));
      console.log(hypot(3, 4), cos(0), log(0), log(-1), Math.sqrt(2), exp(1).toPrecision(10), log(3) === log(3));`,
  }],
])("the proof accepts a script with %s", async ([, files]) => {
  expect(await check(files)).toBeUndefined();
});

// biome-ignore format: one script per line
test.for<readonly [string, RegExp]>([
  ['\nawait import("node:cry" + "pto");', /^main\.mjs:2: "node:crypto" cannot be imported/],
  ['import "csv-parse";', /"csv-parse" cannot be imported/],
  ["crypto.randomUUID();", /crypto is not defined/],
  ['import fs from "fs"; fs.createWriteStream("out");', /fs\.createWriteStream is not available/],
  ['import fs from "fs"; fs.readdirSync(".", { recursive: true });', /option recursive is not available/],
  ['import fs from "fs"; fs.readFileSync("gone.txt");', /gone\.txt is not a published input/],
  ['console.log("a"); console.log(Math.random());', /^line 2 of stdout\.txt would have "0\.\d+\\n", not "0\.\d+\\n"/],
  ["console.log(Math.log(3));", /last digit of a Math function.*line 1 of stdout\.txt.*Round/],
  ["console.log(Math.log(3) > 1.0986122886681096);", /last digit of a Math function/],
  ["console.log(Math.log(3) < 1.0986122886681098 || Math.pow(7, 40));", /last digit of a Math function/],
  ["let s = 1; console.log([1, 2, 3, 4, 5, 6].sort(() => (s = (s * 7) % 11) - 5));", /sorting algorithm/],
  ['console.log(new Date("March 1, 2020"));', /do not agree on the date/],
  ['try { console.log("x".repeat(6e6)); } catch {}', /more than 5 MB/],
  ["const sum = (n) => n && n + sum(n - 1); console.log(sum(7000));", /call stack/],
  ["await new Promise(() => {});", /never settles/],
  ['Promise.reject(new Error("late"));', /late/],
  ["const = ;", /^main\.mjs: SyntaxError.*\(1:\d+\)/],
])("the proof refuses %s", async ([script, cause]) => {
  expect(await check({ "main.mjs": script })).toMatch(cause);
});

test("the proof refuses a script that does not end, by its CPU time", async () => {
  const job = createJob({ "main.mjs": "for (;;);" });
  expect(
    await findProblem({ ...prover, secondsMax: 0.5 }, job, { exitCode: 0, outputs: new Map() }),
  ).toMatch(/more than 0\.5 seconds of CPU time/);
});

test("a proof is reused only while the runtime, the job and the published outcome are unchanged", async () => {
  // This script outlasts the first check of the time, so without any time, only the cache can accept it.
  const script = "for (const end = Date.now() + 300; Date.now() < end; ); console.log(1);";
  const job = createJob({ "main.mjs": script });
  const outcome = { exitCode: 0, outputs: new Map([["stdout.txt", Buffer.from("1\n")]]) };
  const hurried = { ...prover, secondsMax: -1 };
  expect(await findProblem(prover, job, outcome)).toBeUndefined();
  expect(await findProblem(hurried, job, outcome)).toBeUndefined();
  const changes: Parameters<typeof findProblem>[] = [
    [{ ...hurried, runtime: "" }, job, outcome],
    [hurried, { ...job, args: ["other.mjs"] }, outcome],
    [hurried, createJob({ "main.mjs": "" }), outcome],
    [hurried, job, { ...outcome, exitCode: 1 }],
    [hurried, job, { ...outcome, outputs: new Map([["stdout.txt", Buffer.from("2\n")]]) }],
  ];
  for (const change of changes) expect(await findProblem(...change)).toBeDefined();
});

test("the bundles name no path of this machine", () => {
  expect(Object.values(bundle.files).join()).not.toContain(process.cwd());
});
