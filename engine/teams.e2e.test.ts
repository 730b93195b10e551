import { spawnSync } from "node:child_process";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import os from "node:os";
import path from "node:path";
import { decodeManifest } from "@receipts/formats/engine/manifest.ts";
import { afterAll, beforeAll, beforeEach, expect, test } from "vitest";
import { runReceipts } from "./command-line.testing.ts";

// One project on several machines and branches: other tool versions, converted line endings and merges.

const scratch = realpathSync(mkdtempSync(path.join(os.tmpdir(), "receipts-teams-")));
const template = path.join(scratch, "template");
let directory = template;
const bin = () => path.join(directory, "bin");

const receipts = (...args: readonly string[]) =>
  runReceipts(directory, args, { PATH: `${bin()}${path.delimiter}${process.env["PATH"]}` });
const git = (...args: readonly string[]) =>
  spawnSync("git", ["-c", "user.name=a", "-c", "user.email=a@example.org", ...args], {
    cwd: directory,
  });
const write = (name: string, text: string) => writeFileSync(path.join(directory, name), text);
const read = (name: string) => readFileSync(path.join(directory, name), "utf8");
const runs = () => decodeManifest(read("deploy-manifest.json")).runs;
const exits = (status: number, text: string) => ({ status, output: expect.stringContaining(text) });

function commit(): void {
  git("add", "--all");
  expect(git("commit", "--message", "Change").status).toBe(0);
}

function installCalc(version: string, result: number): void {
  const script = `#!/bin/sh\n[ "$1" = --version ] && echo "calc ${version}" || echo ${result}\n`;
  mkdirSync(bin(), { recursive: true });
  writeFileSync(path.join(bin(), "calc"), script, { mode: 0o755 });
}

beforeAll(async () => {
  mkdirSync(template);
  write(".gitignore", "bin/\n");
  installCalc("1.1.0", 7);
  git("init", "--initial-branch=main");
  await receipts("init");
  write("job.sh", "echo one\nexit 0\n");
  expect((await receipts("add", "demo/calc", "--", "calc")).status).toBe(0);
  await receipts("add", "demo/job", "--", "sh", "job.sh");
  expect((await receipts("accept")).status).toBe(0);
  commit();
});
beforeEach(() => {
  directory = mkdtempSync(path.join(scratch, "project-"));
  cpSync(template, directory, { recursive: true });
});
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

test("a run with an upgraded tool is executed and compared, and accept records the version", async () => {
  installCalc("1.2.0", 7);
  expect(await receipts("publish", "site")).toMatchObject(
    exits(0, "reproduced with calc 1.2.0 instead of 1.1"),
  );
  installCalc("1.3.0", 8);
  expect(await receipts("audit", "site", "--rerun")).toMatchObject(
    exits(1, "The rerun used calc 1.3.0"),
  );
  expect(await receipts("pull-request")).toMatchObject(exits(1, "used calc 1.3.0 instead of 1.1"));
  expect(await receipts("accept")).toMatchObject({
    status: 0,
    output: expect.not.stringContaining("To accept"),
  });
  expect(runs()[0]?.tools).toEqual([{ name: "calc", version: "1.3" }]);
  expect(read("accepted/demo/calc/stdout.txt")).toBe("8\n");
});

test("publish fails on a missing tool and writes nothing, unless unavailable runs are allowed", async () => {
  rmSync(path.join(bin(), "calc"));
  expect(await receipts("publish", "site")).toMatchObject(
    exits(1, "demo/calc could not be executed"),
  );
  expect(existsSync(path.join(directory, "site"))).toBe(false);
  expect(await receipts("publish", "site", "--allow-unavailable")).toMatchObject(
    exits(0, "1 unavailable"),
  );
});

test("accept records the other runs when one fails, and leaves its entry, result and figure unchanged", async () => {
  const figure = "<!-- receipts demo/job stdout.txt -->\n\n```\none\n```\n\n<!-- /receipts -->\n";
  write("README.md", figure);
  const [, job] = runs();
  installCalc("1.1.0", 8);
  write("job.sh", "echo two\nexit 3\n");
  expect(await receipts("accept")).toMatchObject(exits(1, "demo/job cannot be accepted"));
  expect(read("accepted/demo/calc/stdout.txt")).toBe("8\n");
  expect([runs()[1], read("accepted/demo/job/stdout.txt")]).toEqual([job, "one\n"]);
  expect(read("README.md")).toBe(figure);
});

test("accept fails if a changed run cannot be executed", async () => {
  rmSync(path.join(bin(), "calc"));
  rmSync(path.join(directory, "accepted/demo/calc/stdout.txt"));
  expect(await receipts("accept", "demo/calc")).toMatchObject(
    exits(1, "demo/calc cannot be accepted"),
  );
});

function cloneWithAutocrlf(): void {
  const clone = `${directory}-clone`;
  git("clone", "--config", "core.autocrlf=true", ".", clone);
  directory = clone;
  installCalc("1.1.0", 7);
}

test("a clone with autocrlf passes with the attributes that init wrote", async () => {
  cloneWithAutocrlf();
  expect(await receipts("rerun")).toMatchObject(exits(0, "2 good"));
});

test("without those attributes, rerun names the line endings and does not suggest accepting them", async () => {
  git("rm", ".gitattributes");
  commit();
  cloneWithAutocrlf();
  const { status, output } = await receipts("rerun");
  expect(status).toBe(1);
  expect(output).toContain("input job.sh has CRLF line endings, but was accepted with LF");
  expect(output).toMatch(
    /accepted\/demo\/calc\/stdout\.txt does not: that file has CRLF line endings/,
  );
  expect(output).not.toContain("To accept this change");
});

test("accept resolves a manifest conflict once the conflicts in inputs are resolved", async () => {
  const branch = async (text: string) => {
    write("job.sh", `echo ${text}\n`);
    await receipts("add", `demo/${text}`, "--", "echo", text);
    await receipts("accept");
    commit();
  };
  git("checkout", "-b", "other");
  await branch("left");
  git("checkout", "main");
  await branch("right");
  expect(git("merge", "other").status).toBe(1);
  const conflicted = read("deploy-manifest.json");
  expect((await receipts("rerun")).output).toMatch(
    /deploy-manifest\.json:\d+: unresolved merge conflict/,
  );
  expect(await receipts("accept")).toMatchObject(
    exits(2, "inputs have merge conflicts too: job.sh"),
  );
  expect(read("deploy-manifest.json")).toBe(conflicted);
  write("job.sh", "echo both\n");
  git("add", "job.sh");
  expect((await receipts("accept")).status).toBe(0);
  expect(runs().map(({ id }) => id)).toEqual(["demo/calc", "demo/job", "demo/right", "demo/left"]);
  expect(read("accepted/demo/job/stdout.txt")).toBe("both\n");
});

test("list prints each run with its command", async () => {
  expect(await receipts("list")).toMatchObject({
    status: 0,
    stdout: "demo/calc  calc\ndemo/job   sh job.sh\n",
  });
});

test("status reports stale and unverified runs with their reasons, and executes none", async () => {
  // The copy of the project has another PATH and another calc, so its cached results do not count.
  await receipts("rerun");
  expect(await receipts("status")).toMatchObject(exits(0, "2 runs, 2 current"));
  installCalc("1.2.0", 8);
  write("job.sh", "echo two\n");
  rmSync(path.join(directory, "accepted/demo/job/stdout.txt"));
  const { status, stdout } = await receipts("status", "--format", "json");
  expect(status).toBe(1);
  expect(JSON.parse(stdout).runs).toEqual([
    {
      id: "demo/calc",
      state: "unverified",
      reasons: [
        expect.stringContaining("not executed"),
        "this machine has calc 1.2.0 instead of 1.1",
      ],
    },
    {
      id: "demo/job",
      state: "stale",
      reasons: [
        "input job.sh differs from the accepted version",
        "accepted/demo/job/stdout.txt is missing",
      ],
    },
  ]);
});
