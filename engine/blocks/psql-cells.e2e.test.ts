import { spawn } from "node:child_process";
import fs from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { formatPostgresWarnings } from "../add/postgres-workflow.ts";
import { runReceipts } from "../command-line.testing.ts";
import { newRepository } from "../git/repository.testing.ts";
import { root } from "../project.ts";
import { addOutput, read, runNamed, write } from "../runs/discovery/project.testing.ts";
import { hasBubblewrap } from "../runs/execution/sandbox/bubblewrap.ts";

/** The test runner puts its PostgreSQL on this path. */
const searchPath = process.env["PATH"];

const formatPost = (code: string) => `---\nreceipt: lamps\n---\n~~~{psql}\n${code}\n~~~\n`;

/** Creates a project whose post has this code from line 5 on. */
function newBlog(code: string): void {
  newRepository({
    "receipts.config.mjs": 'export const codeBlocks = ["posts"];',
    "posts/a.mdx": formatPost(code),
  });
  vi.stubEnv("PATH", searchPath);
}

async function receipts(command: string, expected = 0): Promise<string> {
  const { status, output } = await runReceipts(root, command.split(" "));
  expect(status, output).toBe(expected);
  return output;
}

/** Puts a script first on `PATH`, beside a bubblewrap that cannot start. Returns their directory. */
function replacePrograms(scripts: Readonly<Record<string, string>> = {}): string {
  const directory = fs.mkdtempSync(path.join(tmpdir(), "psql-cells-"));
  for (const [name, code] of Object.entries({ bwrap: "exit 1", ...scripts }))
    fs.writeFileSync(path.join(directory, name), `#!/bin/sh\n${code}\n`, { mode: 0o755 });
  vi.stubEnv("PATH", `${directory}:${process.env["PATH"]}`);
  onTestFinished(() => fs.rmSync(directory, { recursive: true }));
  return directory;
}

test("a psql post only warns until accept, which records the major version for the workflows", async () => {
  newBlog("\\echo :SERVER_VERSION_NUM");
  await receipts("init --site");
  // The generated step serves only notebooks.
  expect(await addOutput("client", "psql --version")).toContain("do not install psql");
  await receipts("accept client");
  expect(await receipts("rerun")).toContain("is not accepted yet");
  expect(await receipts("accept")).not.toContain("warning");
  const run = runNamed("lamps");
  const version = /\d\d(?=\d{4})/.exec(read("accepted/lamps/stdout.txt"))?.[0];
  expect(run.tools).toEqual([{ name: "psql", version }]);

  const newer = {
    ...run,
    id: "newer",
    directory: "newer",
    tools: [{ name: "psql", version: "99" }],
  };
  expect(formatPostgresWarnings([run, newer]).join()).toMatch(
    /PostgreSQL 99 on PATH.*accept lamps$/,
  );
  for (const [step, warnings] of [
    [`run: apt-get install postgresql-${version}`, 0],
    ["run: apt-get install postgresql-14", 1],
    ["run: apt-get install postgresql-client", 1],
    ["working-directory: postgres-blog", 1],
  ] as const) {
    write(".github/workflows/receipts-check.yml", step);
    expect(formatPostgresWarnings([run]), step).toHaveLength(warnings);
  }
  write(".github/workflows/receipts-check.yml", "# No PostgreSQL\n");
  expect(await receipts("accept lamps")).toMatch(/no step in \S*receipts-check\.yml .*init --site/);

  write("posts/a.mdx", read("posts/a.mdx").replace("_NUM", "_NAME"));
  expect(await receipts("rerun", 1)).toContain("has changed");
});

test.for([
  [
    "select 1;\nselect volts;\nselect 2;",
    /a\.mdx:6: .*"volts" does not exist.*"--\| error: true"/s,
  ],
  ["select clock_timestamp()", /a\.mdx:4: .*output differs.*TIMING OFF.*lamps recorded/s],
] as const)("the psql cell %j is refused, with advice for SQL", async ([code, error]) => {
  newBlog(code);
  expect(await receipts("accept", 1)).toMatch(error);
});

test("with bubblewrap, even the first execution keeps the server's directory inside the sandbox", async () => {
  const outside = fs.mkdtempSync("/tmp/psql-cells-");
  onTestFinished(() => fs.rmSync(outside, { recursive: true }));
  newBlog(`\\! touch ${outside}/seen\nselect 1 / 0`);
  expect(await receipts("accept", 1)).toContain("division by zero");
  expect(fs.readdirSync(outside)).toEqual(hasBubblewrap() ? [] : ["seen"]);
});

test("without a server, accept says how to install PostgreSQL", async () => {
  newBlog("select 1");
  replacePrograms({ psql: "echo 'psql (PostgreSQL) 99.1'" });
  expect(await receipts("accept", 1)).toMatch(
    /PostgreSQL was not found.*apt-get install postgresql/s,
  );
});

test.for([
  ["an interrupt of accept", "accept"],
  ["a restart of the preview", "dev"],
] as const)("without bubblewrap, %s leaves neither a server nor its data", async ([, command]) => {
  newBlog("");
  const note = path.join(replacePrograms(), "server");
  const post = formatPost(`set statement_timeout = '5min';
select :'HOST', pg_backend_pid() \\g (format=unaligned tuples_only=on) ${note}
do 'begin loop perform pg_sleep(0.01); end loop; end';`);
  write("posts/a.mdx", post.replace("lamps", "lamps\ndraft: true"));
  const args = command === "accept" ? [command, "lamps"] : [command];
  const env = { ...process.env, CI: undefined, GITHUB_ACTIONS: undefined };
  const main = path.join(import.meta.dirname, "../main.ts");
  const child = spawn(process.execPath, [main, ...args], { cwd: root, env, stdio: "ignore" });
  onTestFinished(() => void child.kill());
  await expect.poll(() => fs.readFileSync(note, "utf8")).toContain("\n");
  const [directory = "", backend] = fs.readFileSync(note, "utf8").trim().split("|");
  const listRemains = () => [directory, `/proc/${backend}/cwd`].filter((it) => fs.existsSync(it));
  expect(listRemains()).toHaveLength(2);
  if (command === "accept") child.kill("SIGINT");
  else write("posts/a.mdx", "No cells.\n");
  await expect.poll(listRemains).toEqual([]);
});
