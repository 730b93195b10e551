import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { findInstallation } from "@receipts/postgres/installations.ts";
import { afterAll, expect, test } from "vitest";
import { canSandbox } from "../../../tests/support/can-sandbox.ts";

const main = fileURLToPath(new URL("../../main.ts", import.meta.url));
const shop = fileURLToPath(new URL("fixture/shop.mjs", import.meta.url));
const node = `'${process.execPath}'`;

const root = mkdtempSync(join(tmpdir(), "race-sandbox-"));
chmodSync(root, 0o755);
afterAll(() => rmSync(root, { recursive: true }));

/** Creates a project directory with a `tmp` directory that PostgreSQL's user can write to. */
function createProject(): string {
  const cwd = mkdtempSync(join(root, "p"));
  chmodSync(cwd, 0o755);
  mkdirSync(join(cwd, "tmp"));
  chmodSync(join(cwd, "tmp"), 0o777);
  return cwd;
}

function spawnRace(cwd: string, args: readonly string[], env: NodeJS.ProcessEnv = {}) {
  const options = {
    cwd,
    env: { ...process.env, TMPDIR: join(cwd, "tmp"), NODE_DISABLE_COMPILE_CACHE: "1", ...env },
  };
  const child = spawn(process.execPath, [main, "race", ...args], options);
  const ended = Promise.all([once(child, "close"), text(child.stdout), text(child.stderr)]);
  return { child, ended: ended.then(([[status], stdout, stderr]) => ({ status, stdout, stderr })) };
}

const commands = ["--call", "ana: $ true", "--call", "ben: $ true"];

/** Runs a setup that ignores DATABASE_URL, and returns which of three stand-ins for real data it reached. */
async function findDecoysReachedBySetup(flags: readonly string[]) {
  const cwd = createProject();
  const reached: string[] = [];
  const createDecoyServer = (name: string) =>
    createServer((socket) => void (reached.push(name) && socket.end()));
  const tcp = createDecoyServer("tcp").listen(0, "127.0.0.1");
  const servers = [tcp, createDecoyServer("socket").listen(join(cwd, ".s.PGSQL.5432"))];
  await Promise.all(servers.map((each) => once(each, "listening")));
  const { port } = tcp.address() as AddressInfo;
  writeFileSync(join(cwd, "db.sqlite3"), "real");
  writeFileSync(
    join(cwd, "migrate.cjs"),
    `for (const to of [{ host: "127.0.0.1", port: ${port} }, { path: ".s.PGSQL.5432" }])
    require("net").connect(to).on("error", () => {}).resume()`,
  );
  const setup = `${node} migrate.cjs; echo migrated > db.sqlite3; touch ran`;
  const ended = await spawnRace(cwd, [
    "--setup",
    setup,
    ...commands,
    "--result",
    "r.json",
    ...flags,
  ]).ended;
  for (const each of servers) each.close();
  if (readFileSync(join(cwd, "db.sqlite3"), "utf8") !== "real") reached.push("sqlite");
  expect(["ran", "r.json"].map((name) => existsSync(join(cwd, name)))).toEqual([true, false]);
  expect(ended).toMatchObject({
    status: 2,
    stdout: "",
    stderr: expect.stringContaining("The setup never connected"),
  });
  return { reached: reached.sort(), stderr: ended.stderr };
}

test.skipIf(!canSandbox())(
  "in bubblewrap, a setup that ignores DATABASE_URL reaches no port, socket or SQLite file",
  async () => {
    expect((await findDecoysReachedBySetup([])).reached).toEqual([]);
  },
);

test.skipIf(!canSandbox())(
  "in bubblewrap, a settings file in a subdirectory still protects the project's SQLite file",
  async () => {
    const cwd = createProject();
    mkdirSync(join(cwd, "races"));
    writeFileSync(join(cwd, "db.sqlite3"), "real");
    const setup = "cd ..; echo migrated > db.sqlite3; touch ran";
    writeFileSync(
      join(cwd, "races/shop.json"),
      JSON.stringify({ setup, calls: { ana: "$ true", ben: "$ true" } }),
    );
    await spawnRace(cwd, ["races/shop.json"]).ended;
    expect(existsSync(join(cwd, "ran"))).toBe(true);
    expect(readFileSync(join(cwd, "db.sqlite3"), "utf8")).toBe("real");
  },
);

test.skipIf(!canSandbox())(
  "in bubblewrap, a socket that vanishes before it is hidden leaves no file behind",
  async () => {
    const cwd = createProject();
    const vanishingDirectory = join(cwd, "gone");
    mkdirSync(vanishingDirectory);
    const server = createServer().listen(join(vanishingDirectory, "socket"));
    await once(server, "listening");
    // Removes the socket after yichus has listed it, and starts the real bwrap.
    const wrapper = `#!/bin/sh
case "$*" in *"${vanishingDirectory}"*) rm -r '${vanishingDirectory}' ;; esac
PATH=\${PATH#*:} exec bwrap "$@"`;
    writeFileSync(join(cwd, "bwrap"), wrapper, { mode: 0o755 });
    const env = { PATH: `${cwd}:${process.env["PATH"]}` };
    await spawnRace(cwd, ["--setup", "touch ran", ...commands], env).ended;
    server.close();
    expect(readdirSync(cwd).sort()).toEqual(["bwrap", "ran", "tmp"]);
  },
);

test("with --no-sandbox, a setup that ignores DATABASE_URL reaches the port, the socket and the SQLite file, after a warning", async () => {
  const { reached, stderr } = await findDecoysReachedBySetup(["--no-sandbox"]);
  expect(reached).toEqual(["socket", "sqlite", "tcp"]);
  expect(stderr).toMatch(/^warning: --no-sandbox.*It may have changed another database/s);
});

test.for([
  ["is missing", undefined, "bwrap is not installed"],
  ["cannot start", "#!/bin/sh\necho 'bwrap: no namespaces' >&2; exit 1", "bwrap: no namespaces"],
])("when bubblewrap %s, no command runs without --no-sandbox", async ([, script, reason]) => {
  const cwd = createProject();
  if (script !== undefined) writeFileSync(join(cwd, "bwrap"), script, { mode: 0o755 });
  // The environment variable alone must not be mistaken for a sandbox.
  const env = {
    PATH: cwd,
    YICHUS_RACE_SANDBOX: "1",
    POSTGRES_BINDIR: join(findInstallation()?.postgres ?? "", ".."),
  };
  const { status, stderr } = await spawnRace(cwd, ["--setup", "echo > ran", ...commands], env)
    .ended;
  expect({ status, ran: existsSync(join(cwd, "ran")) }).toEqual({ status: 2, ran: false });
  expect(stderr).toMatch(new RegExp(`\\(${reason}\\).*pass --no-sandbox`));
});

/** Returns the command lines of the live processes that work in a project or in a cluster of its race. */
function listProjectProcesses(cwd: string): readonly string[] {
  const { stdout } = spawnSync("ps", ["-A", "-o", "stat=,args="], { encoding: "utf8" });
  return stdout.split("\n").filter((line) => line.includes(basename(cwd)) && !line.startsWith("Z"));
}

async function expectNothingLeft(flags: readonly string[], signal: NodeJS.Signals | undefined) {
  const cwd = createProject();
  const endlessCommand = `${node} -e 'process.on("SIGTERM", () => {}); setInterval(() => {}, 1000)' ${cwd}`;
  const { child, ended } = spawnRace(cwd, [
    ...[
      "--setup",
      `${endlessCommand} & ${flags.length === 0 ? `setsid ${endlessCommand} &` : ""} ${node} '${shop}' setup`,
      "--serve",
      `touch serving; ${node} '${shop}' ${cwd}`,
    ],
    ...["--call", "ana: POST /locked", "--call", "ben: POST /locked", ...flags],
  ]);
  await expect.poll(() => existsSync(join(cwd, "serving"))).toBe(true);
  expect(listProjectProcesses(cwd).length).toBeGreaterThan(2);
  if (signal !== undefined) child.kill(signal);
  const { status } = await ended;
  if (signal === undefined) expect(status).toBe(0);
  await expect
    .poll(() => [...listProjectProcesses(cwd), ...readdirSync(join(cwd, "tmp"))])
    .toEqual([]);
}

test.for([
  ["finishes", undefined],
  ["is killed", "SIGKILL"],
] as const)("without a sandbox, no process or cluster outlives a race that %s", ([, signal]) =>
  expectNothingLeft(["--no-sandbox"], signal),
);

test.skipIf(!canSandbox()).for([
  ["finishes", undefined],
  ["is killed", "SIGKILL"],
] as const)("in bubblewrap, not even a daemon outlives a race that %s", ([, signal]) =>
  expectNothingLeft([], signal),
);
