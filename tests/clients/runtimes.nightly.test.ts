import { execFileSync, spawnSync } from "node:child_process";
import fs from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { installOnDemand } from "../../scripts/dependencies/install-on-demand.ts";
import { useTestServer } from "../../solver/admission/postgres/database.testing.ts";
import { getPackage } from "../packages/packed.ts";

// Runs the packed packages on Bun and Deno.

const application = "tests/clients/applications/runtimes";
const { server, admin, createDatabase } = await useTestServer();
const directory = fs.mkdtempSync(path.join(tmpdir(), "runtimes-"));
const receipts = path.join(directory, "node_modules/.bin/receipts");
let binaries = "";

/** A process that never ends is killed, because a synchronous wait ignores the runner's own limit. */
const processMsMax = 300_000;

beforeAll(async () => {
  binaries = path.join(installOnDemand(application, "Bun and Deno"), ".bin");
  // Under root, the server of a race runs as another user.
  fs.chmodSync(directory, 0o755);
  const names = ["yichus", "evenly", "receipts"] as const;
  for (const name of names)
    fs.writeFileSync(path.join(directory, `${name}.tgz`), (await getPackage(name)).bytes);
  fs.writeFileSync(path.join(directory, "package.json"), "{}\n");
  const archives = names.map((name) => `./${name}.tgz`);
  execFileSync("npm", ["install", "--no-audit", "--no-fund", "--offline", ...archives], {
    cwd: directory,
    stdio: "ignore",
  });
  for (const name of ["ledger.mjs", "admit.mjs"])
    fs.copyFileSync(path.join(application, name), path.join(directory, name));
  fs.copyFileSync(path.join(application, "races.mjs"), path.join(directory, "races.test.mjs"));
});
afterAll(() => fs.rmSync(directory, { recursive: true, force: true }));

function run([program = "", ...args]: readonly string[], variables = {}, cwd = directory) {
  // As on a user's machine, because `receipts` behaves differently in CI.
  const { CI: _ci, GITHUB_ACTIONS: _actions, ...inherited } = process.env;
  const env = {
    ...inherited,
    PATH: `${process.env["PATH"]}${path.delimiter}${binaries}`,
    NO_COLOR: "1",
    DENO_DIR: path.join(directory, "deno-cache"),
    // Otherwise the runtimes contact their makers.
    DO_NOT_TRACK: "1",
    DENO_NO_UPDATE_CHECK: "1",
    ...variables,
  };
  const options = { cwd, env, encoding: "utf8", timeout: processMsMax } as const;
  const { status, stdout, stderr } = spawnSync(program, args, options);
  return { status, stdout, output: stdout + stderr };
}

const denoFlags = ["-A", "--no-check", "--cached-only", "--node-modules-dir=manual"];

describe.for([
  ["bun", ["--no-install"], ["test", "--timeout=300000"]],
  ["deno", ["run", ...denoFlags], ["test", ...denoFlags]],
] as const)("on %s", ([name, runArgs, testArgs]) => {
  const command = (...args: readonly string[]) => [path.join(binaries, name), ...args];
  const start = (...args: readonly string[]) => command(...runArgs, ...args);

  test("the test runner fails a broken race, passes its fix, and leaves no server", async () => {
    const TMPDIR = path.join(directory, name);
    fs.mkdirSync(TMPDIR, { mode: 0o755 });
    const { status, output } = run(command(...testArgs, "./races.test.mjs"), { TMPDIR });
    expect(status, output).toBe(0);
    expect(output).toMatch(/2 interleavings pass, beside .*yichus/);
    // The directory is removed after its server has ended.
    await expect.poll(() => fs.readdirSync(TMPDIR).join()).not.toContain("yichus");
  });

  test("evenly writes an expense to a server", async () => {
    await admin.query(`create database ${name}`);
    const DATABASE_URL = server.url("postgres", name);
    const { status, output } = run(start("ledger.mjs"), { DATABASE_URL });
    expect([status, output]).toEqual([0, "Ann 2.50 EUR\nBea -2.50 EUR\n"]);
  });

  test("a batch's callback sees no request's context, if yichus/postgres is imported at start-up", async () => {
    const { url, readBalances } = await createDatabase();
    const { status, output } = run(start("admit.mjs"), { DATABASE_URL: url });
    expect([status, output]).toEqual([0, "a+b as nobody\nc as c\n"]);
    expect((await readBalances()).ann).toBe("203");
  });

  function createProject(): (command: readonly string[]) => ReturnType<typeof run> {
    const project = fs.mkdtempSync(path.join(directory, "project-"));
    fs.writeFileSync(path.join(project, "total.mjs"), "console.log(42);\n");
    const inProject = (args: readonly string[]) => run(args, {}, project);
    inProject(["git", "init", "-q"]);
    expect(inProject([receipts, "init"]).status).toBe(0);
    return inProject;
  }

  const refusal = {
    status: 2,
    output: expect.stringMatching(new RegExp(`started with ${name} .* Start receipts with Node`)),
  };

  test("receipts refuses to add or execute a run of Node, and still lists it", () => {
    const inProject = createProject();
    const script = fs.realpathSync(receipts);
    const add = ["add", "a/total", "--", "node", "total.mjs"];
    expect(inProject(start(script, ...add))).toMatchObject(refusal);
    for (const args of [add, ["accept"]]) expect(inProject([receipts, ...args]).status).toBe(0);
    expect(inProject(start(script, "rerun", "--all"))).toMatchObject({ ...refusal, status: 1 });
    expect(inProject([receipts, "publish", "out"]).status).toBe(0);
    expect(inProject(start(script, "audit", "out", "--rerun"))).toMatchObject(refusal);
    expect(inProject(start(script, "status")).status).toBe(0);
  });

  test("receipts publishes another program's run without a version of Node", () => {
    const inProject = createProject();
    const script = fs.realpathSync(receipts);
    for (const args of [
      ["add", "a/text", "--", "cat", "total.mjs"],
      ["accept"],
      ["publish", "out"],
    ]) {
      const { status, output } = inProject(start(script, ...args));
      expect(status, output).toBe(0);
    }
    const { settings, tools } = JSON.parse(inProject(["cat", "out/execution.json"]).stdout);
    expect([settings.node, tools[0].name]).toEqual([
      expect.stringContaining(`none (${name} `),
      name,
    ]);
    expect(inProject([receipts, "audit", "out"]).status).toBe(0);
  });
});
