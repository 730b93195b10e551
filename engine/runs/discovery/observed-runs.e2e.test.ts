import { once } from "node:events";
import fs from "node:fs";
import { createServer } from "node:net";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { nightly } from "../../../tests/support/nightly.ts";
import { audit } from "../../commands/audit.ts";
import { publish } from "../../commands/publish.ts";
import { inRoot, manifestPath } from "../../project.ts";
import { execute } from "../execution/execute.ts";
import { hasBubblewrap } from "../execution/sandbox/bubblewrap.ts";
import { findWorkingTracer } from "../execution/tracing/strace.ts";
import { inMemoryBytesMax } from "../inputs/content.ts";
import { readManifest } from "../manifest/manifest-file.ts";
import { emptyProvider } from "../programs/provider.ts";
import { getRunStatuses } from "../status.ts";
import {
  acceptAll,
  added,
  newProject,
  printed,
  read,
  rerunReport,
  runNamed,
  write,
} from "./project.testing.ts";

const isUnobserved = findWorkingTracer() === undefined || !hasBubblewrap();
const readStdout = (id: string) => read(`accepted/${id}/stdout.txt`);

/** Publishes the project, and returns the names and contents of all published files as one text. */
async function published(): Promise<string> {
  const { result, output } = await printed(() => publish("../site", { allowUnavailable: false }));
  expect(result, output).toBe(0);
  const entries = fs.readdirSync(inRoot("../site"), { recursive: true, withFileTypes: true });
  const files = entries
    .filter((entry) => entry.isFile())
    .map((each) => `${each.parentPath}/${each.name}`);
  return files.map((file) => `${file}\n${fs.readFileSync(file, "utf8")}`).join("\n");
}

const audited = () =>
  printed(() =>
    audit("../site", { rerun: true, json: false, manifest: undefined, execution: undefined }),
  );

describe.skipIf(isUnobserved)("a change that rerun notices and accept records", () => {
  test.for([
    ["a new match of a glob", "cat data/*.csv", "data/b.csv", "1\n2\n"],
    ["a file that was absent", "cat rate.txt 2>/dev/null || echo none", "rate.txt", "2\n"],
    ["a Markdown file whose existence matters", "test -e N.md && echo 2 || :", "N.md", "2\n"],
    ["a new entry of a listed directory", "ls data", "data/b.txt", "a.csv\nb.txt\n"],
    [
      "a first match in the top directory",
      "for f in *.in; do cat $f 2>/dev/null || :; done",
      "b.in",
      "2\n",
    ],
    ...nightly([
      "a file in a new subdirectory",
      "cat $(find data -type f | sort)",
      "data/z/b.txt",
      "1\n2\n",
    ]),
  ] as const)("%s", async ([, script, file, result]) => {
    newProject({ "data/a.csv": "1\n" });
    await added("demo/a", script);
    await acceptAll();
    expect(await rerunReport()).toBe("good demo/a (cached)");
    write(file, "2\n");
    expect(await rerunReport()).toMatch(new RegExp(`^bad demo/a.*input ${file} is new`, "s"));
    await acceptAll();
    expect(readStdout("demo/a")).toBe(result);
  });

  test("a script that starts to read an optional file and to write another output", async () => {
    newProject({ "job.sh": "echo 1\n", "rate.txt": "3\n" });
    await added("demo/a", ["sh", "job.sh"]);
    await acceptAll();
    write("job.sh", "cat rate.txt || echo 1\necho 1 > new.txt\n");
    expect(await rerunReport()).toMatch(/input rate.txt is new.*output new.txt is new/s);
    await acceptAll();
    expect([readStdout("demo/a"), read("accepted/demo/a/new.txt")]).toEqual(["3\n", "1\n"]);
    expect(await rerunReport({ reuse: false })).toBe("good demo/a");
  });

  test("an audit that lacks a run's package shows the error", async () => {
    newProject({
      "node_modules/rate/package.json": '{ "name": "rate", "version": "1.0.0" }',
      "node_modules/rate/index.js": "module.exports = 3;",
      "package.json": '{ "dependencies": { "rate": "1.0.0" } }',
      "job.mjs": 'import rate from "rate"; console.log(rate);',
    });
    await added("demo/a", ["node", "job.mjs"]);
    await acceptAll();
    await published();
    expect((await audited()).output).toContain("Cannot find package 'rate'");
  });

  test("a changed library, which is not published", async () => {
    newProject({ "node_modules/rate/index.sh": "echo 1 # library-text\n" });
    await added("demo/a", ["sh", "node_modules/rate/index.sh"]);
    await acceptAll();
    expect(await published()).not.toContain("library-text");
    expect((await audited()).output).toContain("node_modules, which are not published");
    write("node_modules/rate/index.sh", "echo 2 # library-text\n");
    expect(await rerunReport()).toMatch(/^bad demo\/a/);
  });

  test("a changed helper program outside the project", async () => {
    newProject({ "../bin/helper": "#!/bin/sh\necho 1\n" });
    fs.chmodSync(inRoot("../bin/helper"), 0o755);
    vi.stubEnv("PATH", `${inRoot("../bin")}:${process.env["PATH"]}`);
    await added("demo/a", "helper");
    await acceptAll();
    write("../bin/helper", "#!/bin/sh\necho 2\n");
    expect(await rerunReport()).toMatch(/^bad demo\/a/);
  });

  test("a changed large input, which stays on disk", async () => {
    newProject({ "big.txt": "a".repeat(inMemoryBytesMax + 1) });
    const run = await added("demo/a", "head -c 1 big.txt");
    const { materials } = await execute(run, { kind: "executable", file: "/bin/sh" });
    expect(materials.get("big.txt")).toMatchObject({ file: inRoot("big.txt") });
    await acceptAll();
    write("big.txt", "b".repeat(inMemoryBytesMax + 1));
    expect(await rerunReport()).toMatch(/input big.txt differs.*output stdout changed/s);
  });
});

test.skipIf(isUnobserved)("an unrelated new file changes no result and no input", async () => {
  newProject({ "a.in": "1\n" });
  await added("demo/a", "cat *.in");
  await acceptAll();
  write("notes.txt", "");
  expect(await rerunReport()).toBe("good demo/a");
  expect(await rerunReport()).toBe("good demo/a (cached)");
});

test.skipIf(isUnobserved)(
  "add names a settings file in the home directory, and writes nothing there",
  async () => {
    newProject({ "../home/.rate": "3\n" });
    vi.stubEnv("HOME", inRoot("../home"));
    await expect(added("demo/a", "cat ~/.rate; echo 4 > ~/.rate")).rejects.toThrow(
      "outside the project: ~/.rate.",
    );
    expect(read("../home/.rate")).toBe("3\n");
  },
);

describe.skipIf(isUnobserved)("add refuses a command, and changes no file", () => {
  test.for([
    ["that depends on a variable", "echo $YEAR", /- 2025\n.*Pass --env YEAR\.\n/s],
    ...nightly([
      "that depends on many variables",
      "env | grep -c ^RATE_",
      /RATE_9\. More variables are/,
    ]),
    ["that prints the time", "date +%N", /line 1:.*the clock.*--normalize/s],
    ["that reads git's directory", "cat .git/HEAD || :", /git's history/],
    ["that looks beside the project", "cat ../beside.txt || :", /beside.txt outside the project/],
    ["that edits its input", "sed -i s/1/2/ a.txt", /modifies its input a.txt/],
    ["that edits its input by its absolute path", "echo 2 >> $PROJECT/a.txt", /modifies its input/],
    ...nightly(["that exceeds its time limit", "sleep 600", /time limit of 1 s/]),
  ] as const)("%s", async ([, script, message]) => {
    newProject({ "a.txt": "1\n", ".git/HEAD": "x\n", "../beside.txt": "x\n" });
    vi.stubEnv("YEAR", "2025");
    for (const digit of "0123456789") vi.stubEnv(`RATE_${digit}`, "1");
    vi.stubEnv("PROJECT", inRoot());
    const before = read(manifestPath);
    const timeout = script.startsWith("sleep") ? 1 : undefined;
    await expect(added("demo/a", script, { timeout })).rejects.toThrow(message);
    expect([read(manifestPath), read("a.txt")]).toEqual([before, "1\n"]);
  });

  test("that needs the network", async () => {
    newProject({});
    const server = createServer((socket) => socket.end("1\n")).listen(0, "127.0.0.1");
    onTestFinished(() => void server.close());
    await once(server, "listening");
    const script = `cat < /dev/tcp/127.0.0.1/${Object(server.address()).port} || :`;
    await expect(added("demo/a", ["bash", "-c", script])).rejects.toThrow(
      "Likely cause: the network",
    );
  });

  test("that closes a cycle", async () => {
    newProject({ "b.txt": "1\n" });
    await added("demo/a", "cat b.txt > a.txt");
    await expect(added("demo/b", "cat a.txt > b.txt")).rejects.toThrow(
      "cycle: demo/a reads from demo/b, which reads from demo/a",
    );
  });
});

describe.skipIf(isUnobserved)("environment variables and private files", () => {
  test("--env records a plain value, and another value is a changed input", async () => {
    newProject({});
    vi.stubEnv("YEAR", "2025");
    await added("demo/a", "echo $YEAR", { env: ["YEAR"] });
    vi.stubEnv("YEAR", undefined);
    await acceptAll();
    expect(readStdout("demo/a")).toBe("2025\n");
    vi.stubEnv("YEAR", "2026");
    expect(await rerunReport()).toContain("input $YEAR differs from the accepted value");
  });

  test("the error of a script that starts to read an ignored file does not quote that file", async () => {
    newProject({ ".gitignore": ".env\n", ".env": "file-secret", "job.sh": ":" });
    await added("demo/a", ["sh", "job.sh"]);
    write("job.sh", "cat .env >&2; exit 1");
    const report = await rerunReport();
    expect(report).toMatch(/^fail.*is not shown/s);
    expect(report).not.toContain("file-secret");
  });

  test("secret values, ignored files and standard error reach no published file", async () => {
    newProject({ ".gitignore": "*.key\n", "data/a.csv": "1\n", "b.key": "file-secret" });
    vi.stubEnv("API_TOKEN", "tokensecret");
    vi.stubEnv("WHO", "namesecret");
    const variables = { env: ["API_TOKEN"], "secret-env": ["WHO"] };
    const options = { ...variables, reads: ["data"], publish: ["data/a.csv"] };
    const { environment = [] } = await added(
      "demo/a",
      "cat b.key >&2; echo $API_TOKEN$WHO | wc -c",
      options,
    );
    write("data/c.key", "glob-secret");
    await acceptAll();
    expect(runNamed("demo/a").materials.map(({ publish }) => publish)).toEqual([
      "name",
      undefined,
      "name",
    ]);
    const text = await published();
    for (const secret of ["file-secret", "glob-secret", "tokensecret", "namesecret"]) {
      expect(text + read(manifestPath)).not.toContain(secret);
    }
    expect(environment.map(({ digest }) => digest)).toEqual([undefined, undefined]);
    vi.stubEnv("WHO", undefined);
    expect(await rerunReport()).toMatch(/^unavailable.*WHO is not set/s);
  });
});

describe.skipIf(isUnobserved)("output that varies", () => {
  test("the working path, the epoch and standard error do not vary", async () => {
    newProject({ "a.txt": "" });
    await added("demo/a", "pwd; echo $SOURCE_DATE_EPOCH; date +%N >&2");
    await acceptAll();
    expect(readStdout("demo/a")).toBe("/receipts/project\n315619200\n");
    expect(fs.readdirSync(inRoot("accepted/demo/a"))).toEqual(["stdout.txt"]);
  });

  test("normalized and tolerant runs pass, and the audit does not call them identical", async () => {
    newProject({});
    await added("demo/timed", "echo 5 in $(date +%N) ns", { normalize: ["in (\\d+) ns"] });
    await added("demo/close", "echo 1.000000$(date +%N) > x.txt", { tolerance: "1e-6" });
    await added("demo/next", "cat x.txt");
    await acceptAll();
    expect(readStdout("demo/timed")).toBe("5 in [varies] ns\n");
    await published();
    expect(read("../site/artifacts/demo/next/stdout.txt")).toBe(read("accepted/demo/close/x.txt"));
    const { result, output } = await audited();
    expect(result, output).toBe(0);
    for (const line of [
      "reproduced demo/timed (not byte for byte)",
      "reproduced demo/close (not byte for byte)",
      "reproduced demo/next",
      "Whether each of 2 runs gives identical bytes",
      "Runs: demo/timed, demo/close.",
    ]) {
      expect(output).toContain(line);
    }
  });
});

test.skipIf(isUnobserved)(
  "status does not call a run current while its producer is stale",
  async () => {
    newProject({ "raw.txt": "1\n", "clean.txt": "1\n" });
    await added("demo/total", "cat clean.txt");
    await added("demo/clean", "cat raw.txt > clean.txt");
    await acceptAll();
    write("raw.txt", "2\n");
    expect(await getRunStatuses(await readManifest(), emptyProvider)).toMatchObject([
      { state: "unverified", reasons: ["reads from demo/clean, which is stale"] },
      { state: "stale" },
    ]);
  },
);
