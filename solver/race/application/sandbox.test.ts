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

/** Returns a project directory with a `tmp` folder that PostgreSQL's user can write to. */
function project(): string {
  const cwd = mkdtempSync(join(root, "p"));
  chmodSync(cwd, 0o755);
  mkdirSync(join(cwd, "tmp"));
  chmodSync(join(cwd, "tmp"), 0o777);
  return cwd;
}

function race(cwd: string, args: readonly string[], env: NodeJS.ProcessEnv = {}) {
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
async function reachedBySetup(flags: readonly string[]) {
  const cwd = project();
  const reached: string[] = [];
  const standIn = (name: string) =>
    createServer((socket) => void (reached.push(name) && socket.end()));
  const tcp = standIn("tcp").listen(0, "127.0.0.1");
  const servers = [tcp, standIn("socket").listen(join(cwd, ".s.PGSQL.5432"))];
  await Promise.all(servers.map((each) => once(each, "listening")));
  const { port } = tcp.address() as AddressInfo;
  writeFileSync(join(cwd, "db.sqlite3"), "real");
  writeFileSync(
    join(cwd, "migrate.cjs"),
    `for (const to of [{ host: "127.0.0.1", port: ${port} }, { path: ".s.PGSQL.5432" }])
    require("net").connect(to).on("error", () => {}).resume()`,
  );
  const setup = `${node} migrate.cjs; echo migrated > db.sqlite3; touch ran`;
  const ended = await race(cwd, ["--setup", setup, ...commands, "--result", "r.json", ...flags])
    .ended;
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
    expect((await reachedBySetup([])).reached).toEqual([]);
  },
);

test.skipIf(!canSandbox())(
  "in bubblewrap, a settings file in a subdirectory still protects the project's SQLite file",
  async () => {
    const cwd = project();
    mkdirSync(join(cwd, "races"));
    writeFileSync(join(cwd, "db.sqlite3"), "real");
    const setup = "cd ..; echo migrated > db.sqlite3; touch ran";
    writeFileSync(
      join(cwd, "races/shop.json"),
      JSON.stringify({ setup, calls: { ana: "$ true", ben: "$ true" } }),
    );
    await race(cwd, ["races/shop.json"]).ended;
    expect(existsSync(join(cwd, "ran"))).toBe(true);
    expect(readFileSync(join(cwd, "db.sqlite3"), "utf8")).toBe("real");
  },
);

test.skipIf(!canSandbox())(
  "in bubblewrap, a socket that vanishes before it is hidden leaves no file behind",
  async () => {
    const cwd = project();
    const gone = join(cwd, "gone");
    mkdirSync(gone);
    const server = createServer().listen(join(gone, "socket"));
    await once(server, "listening");
    // Removes the socket after yichus has listed it, and starts the real bwrap.
    const wrapper = `#!/bin/sh
case "$*" in *"${gone}"*) rm -r '${gone}' ;; esac
PATH=\${PATH#*:} exec bwrap "$@"`;
    writeFileSync(join(cwd, "bwrap"), wrapper, { mode: 0o755 });
    const env = { PATH: `${cwd}:${process.env["PATH"]}` };
    await race(cwd, ["--setup", "touch ran", ...commands], env).ended;
    server.close();
    expect(readdirSync(cwd).sort()).toEqual(["bwrap", "ran", "tmp"]);
  },
);

test("with --no-sandbox, such a setup reaches them all, after a warning", async () => {
  const { reached, stderr } = await reachedBySetup(["--no-sandbox"]);
  expect(reached).toEqual(["socket", "sqlite", "tcp"]);
  expect(stderr).toMatch(/^warning: --no-sandbox.*It may have changed another database/s);
});

test.for([
  ["is missing", undefined, "bwrap is not installed"],
  ["cannot start", "#!/bin/sh\necho 'bwrap: no namespaces' >&2; exit 1", "bwrap: no namespaces"],
])("when bubblewrap %s, no command runs without --no-sandbox", async ([, script, why]) => {
  const cwd = project();
  if (script !== undefined) writeFileSync(join(cwd, "bwrap"), script, { mode: 0o755 });
  // The variable alone must not pass for a sandbox.
  const env = {
    PATH: cwd,
    YICHUS_RACE_SANDBOX: "1",
    POSTGRES_BINDIR: join(findInstallation()?.postgres ?? "", ".."),
  };
  const { status, stderr } = await race(cwd, ["--setup", "echo > ran", ...commands], env).ended;
  expect({ status, ran: existsSync(join(cwd, "ran")) }).toEqual({ status: 2, ran: false });
  expect(stderr).toMatch(new RegExp(`\\(${why}\\).*pass --no-sandbox`));
});

/** Returns the command lines of the live processes that work in a project or in a cluster of its race. */
function processesOf(cwd: string): readonly string[] {
  const { stdout } = spawnSync("ps", ["-A", "-o", "stat=,args="], { encoding: "utf8" });
  return stdout.split("\n").filter((line) => line.includes(basename(cwd)) && !line.startsWith("Z"));
}

async function expectNothingLeft(flags: readonly string[], signal: NodeJS.Signals | undefined) {
  const cwd = project();
  const forever = `${node} -e 'process.on("SIGTERM", () => {}); setInterval(() => {}, 1000)' ${cwd}`;
  const { child, ended } = race(cwd, [
    ...[
      "--setup",
      `${forever} & ${flags.length === 0 ? `setsid ${forever} &` : ""} ${node} '${shop}' setup`,
      "--serve",
      `touch serving; ${node} '${shop}' ${cwd}`,
    ],
    ...["--call", "ana: POST /locked", "--call", "ben: POST /locked", ...flags],
  ]);
  await expect.poll(() => existsSync(join(cwd, "serving"))).toBe(true);
  expect(processesOf(cwd).length).toBeGreaterThan(2);
  if (signal !== undefined) child.kill(signal);
  const { status } = await ended;
  if (signal === undefined) expect(status).toBe(0);
  await expect.poll(() => [...processesOf(cwd), ...readdirSync(join(cwd, "tmp"))]).toEqual([]);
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
