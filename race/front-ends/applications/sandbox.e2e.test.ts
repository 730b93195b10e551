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
import { basename, dirname, join } from "node:path";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { findInstallation } from "@receipts/postgres/installations.ts";
import { afterAll, expect, test, vi } from "vitest";
import { canSandbox } from "../../../tests/support/can-sandbox.ts";
import { nightly } from "../../../tests/support/nightly.ts";
import { rerunInSandbox } from "./sandbox.ts";

const mainPath = fileURLToPath(new URL("../../../solver/main.ts", import.meta.url));
const shopPath = fileURLToPath(new URL("fixture/shop.mjs", import.meta.url));
const nodeCommand = `'${process.execPath}'`;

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
    // Node's default location for its cache is TMPDIR, which must stay empty.
    env: {
      NODE_COMPILE_CACHE: join(root, "cache"),
      ...process.env,
      TMPDIR: join(cwd, "tmp"),
      ...env,
    },
  };
  const child = spawn(process.execPath, [mainPath, "race", ...args], options);
  const exited = Promise.all([once(child, "close"), text(child.stdout), text(child.stderr)]);
  return {
    child,
    exited: exited.then(([[status], stdout, stderr]) => ({ status, stdout, stderr })),
  };
}

const noopCallFlags = ["--call", "ana: $ true", "--call", "ben: $ true"];

/**
 * Runs a setup command that ignores DATABASE_URL, and returns the decoys that it reached. The three decoys stand in
 * for a user's real data: a TCP port, a Unix socket and a SQLite file. The settings file is in a subdirectory, below
 * that SQLite file.
 */
async function findDecoysReachedBySetup(flags: readonly string[]) {
  const cwd = createProject();
  const reachedDecoys: string[] = [];
  const createDecoyServer = (name: string) =>
    createServer((socket) => void (reachedDecoys.push(name) && socket.end()));
  const tcp = createDecoyServer("tcp").listen(0, "127.0.0.1");
  const servers = [tcp, createDecoyServer("socket").listen(join(cwd, ".s.PGSQL.5432"))];
  await Promise.all(servers.map((decoyServer) => once(decoyServer, "listening")));
  const { port } = tcp.address() as AddressInfo;
  writeFileSync(join(cwd, "db.sqlite3"), "real");
  writeFileSync(
    join(cwd, "migrate.cjs"),
    `for (const to of [{ host: "127.0.0.1", port: ${port} }, { path: ".s.PGSQL.5432" }])
    require("net").connect(to).on("error", () => {}).resume()`,
  );
  const setup = `cd ..; ${nodeCommand} migrate.cjs; echo migrated > db.sqlite3; touch ran`;
  mkdirSync(join(cwd, "races"));
  writeFileSync(
    join(cwd, "races/shop.json"),
    JSON.stringify({ setup, calls: { ana: "$ true", ben: "$ true" } }),
  );
  const exited = await spawnRace(cwd, ["races/shop.json", "--result", "r.json", ...flags]).exited;
  for (const decoyServer of servers) decoyServer.close();
  if (readFileSync(join(cwd, "db.sqlite3"), "utf8") !== "real") reachedDecoys.push("sqlite");
  expect(["ran", "r.json"].map((name) => existsSync(join(cwd, name)))).toEqual([true, false]);
  expect(exited).toMatchObject({
    status: 2,
    stdout: "",
    stderr: expect.stringContaining("The setup never connected"),
  });
  return { reachedDecoys: reachedDecoys.sort(), stderr: exited.stderr };
}

test.skipIf(!canSandbox())(
  "inside the bubblewrap sandbox, a setup command that ignores DATABASE_URL cannot reach a host port, socket or SQLite file",
  async () => {
    expect((await findDecoysReachedBySetup([])).reachedDecoys).toEqual([]);
  },
);

test.skipIf(!canSandbox())(
  "a host socket that is removed just before the bubblewrap sandbox hides it is not recreated as a file",
  async () => {
    const cwd = createProject();
    const vanishingDirectory = join(cwd, "gone");
    mkdirSync(vanishingDirectory);
    const server = createServer().listen(join(vanishingDirectory, "socket"));
    await once(server, "listening");
    // This wrapper removes the socket after yichus has listed it, and then starts the real bwrap.
    const wrapper = `#!/bin/sh
case "$*" in *"${vanishingDirectory}"*) rm -r '${vanishingDirectory}' ;; esac
PATH=\${PATH#*:} exec bwrap "$@"`;
    writeFileSync(join(cwd, "bwrap"), wrapper, { mode: 0o755 });
    const env = { PATH: `${cwd}:${process.env["PATH"]}` };
    await spawnRace(cwd, ["--setup", "touch ran", ...noopCallFlags], env).exited;
    server.close();
    expect(readdirSync(cwd).sort()).toEqual(["bwrap", "ran", "tmp"]);
  },
);

test("with --no-sandbox, a warning is printed and a setup command that ignores DATABASE_URL can reach a host port, socket and SQLite file", async () => {
  const { reachedDecoys, stderr } = await findDecoysReachedBySetup(["--no-sandbox"]);
  expect(reachedDecoys).toEqual(["socket", "sqlite", "tcp"]);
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
  const { status, stderr } = await spawnRace(cwd, ["--setup", "echo > ran", ...noopCallFlags], env)
    .exited;
  expect({ status, ran: existsSync(join(cwd, "ran")) }).toEqual({ status: 2, ran: false });
  expect(stderr).toMatch(new RegExp(`\\(${reason}\\).*pass --no-sandbox`));
});

test("on macOS, the error about the sandbox does not advise installing bubblewrap", async () => {
  const platform = vi.spyOn(process, "platform", "get").mockReturnValue("darwin");
  const failure = rerunInSandbox(".").finally(() => platform.mockRestore());
  await expect(failure).rejects.toThrow(/database\. Check that .* pass --no-sandbox/);
});

test.skipIf(!canSandbox()).for([
  ["is decided", [], 0, /^$/],
  [
    "without unshare exits with 2 and says what to do",
    ["--setenv", "PATH", "/nonexistent"],
    2,
    /Run the command as a user other than root\./,
  ],
] as const)(
  "where root is the only user of the bubblewrap sandbox, a race %s",
  ([, options, expected, error]) => {
    const cwd = createProject();
    const file = fileURLToPath(new URL("../files/cases/lock-timeout.sql", import.meta.url));
    const onlyRoot = ["--dev-bind", "/", "/", "--unshare-user", "--uid", "0", "--gid", "0"];
    const { status, stderr } = spawnSync(
      "bwrap",
      [...onlyRoot, ...options, process.execPath, mainPath, "race", file],
      {
        env: {
          NODE_COMPILE_CACHE: join(root, "cache"),
          ...process.env,
          TMPDIR: join(cwd, "tmp"),
          POSTGRES_BINDIR: dirname(findInstallation()?.initdb ?? ""),
        },
        encoding: "utf8",
      },
    );
    expect(stderr).toMatch(error);
    expect({ status, left: readdirSync(join(cwd, "tmp")) }).toEqual({ status: expected, left: [] });
  },
);

/**
 * Returns the command lines of the running processes that mention the project directory, including the race's
 * PostgreSQL server.
 */
function listProjectProcesses(cwd: string): readonly string[] {
  const { stdout } = spawnSync("ps", ["-A", "-o", "stat=,args="], { encoding: "utf8" });
  return stdout.split("\n").filter((line) => line.includes(basename(cwd)) && !line.startsWith("Z"));
}

async function expectNothingLeft(flags: readonly string[], signal: NodeJS.Signals | undefined) {
  const cwd = createProject();
  const endlessCommand = `${nodeCommand} -e 'process.on("SIGTERM", () => {}); setInterval(() => {}, 1000)' ${cwd}`;
  const { child, exited } = spawnRace(cwd, [
    ...[
      "--setup",
      `${endlessCommand} & ${flags.length === 0 ? `setsid ${endlessCommand} &` : ""} ${nodeCommand} '${shopPath}' setup`,
      "--serve",
      `touch serving; ${nodeCommand} '${shopPath}' ${cwd}`,
    ],
    ...[
      "--call",
      "ana: POST /locked",
      "--call",
      "ben: POST /locked",
      "--preemptions",
      "0",
      ...flags,
    ],
  ]);
  await expect.poll(() => existsSync(join(cwd, "serving"))).toBe(true);
  expect(listProjectProcesses(cwd).length).toBeGreaterThan(2);
  if (signal !== undefined) child.kill(signal);
  const { status } = await exited;
  if (signal === undefined) expect(status).toBe(0);
  await expect
    .poll(() => [...listProjectProcesses(cwd), ...readdirSync(join(cwd, "tmp"))])
    .toEqual([]);
}

test.for([
  ["finishes", undefined],
  ["is killed", "SIGKILL"],
] as const)(
  "without a sandbox, no process or PostgreSQL data directory is left behind after a race that %s",
  ([, signal]) => expectNothingLeft(["--no-sandbox"], signal),
);

test
  .skipIf(!canSandbox())
  .for([...nightly(["finishes", undefined]), ["is killed", "SIGKILL"]] as const)(
  "inside the bubblewrap sandbox, no process, including a daemon, is left running after a race that %s",
  ([, signal]) => expectNothingLeft([], signal),
);
