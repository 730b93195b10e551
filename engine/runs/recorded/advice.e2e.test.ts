import { execFileSync } from "node:child_process";
import fs from "node:fs";
import { expect, test, vi } from "vitest";
import type { AddOptions } from "../../add/requested-run.ts";
import { runReceipts } from "../../command-line.testing.ts";
import { acceptWith, commit, git, newRepository } from "../../git/repository.testing.ts";
import { findWithheldFiles } from "../../privacy/withheld-files.ts";
import { inRoot, manifestPath, root } from "../../project.ts";
import {
  added,
  addOutput,
  read,
  rerunReport,
  runNamed,
  shareProject,
  write,
} from "../discovery/project.testing.ts";

const recorded = { recorded: true };
const receipts = (...args: readonly string[]) => runReceipts(root, args);

/** Lets a shell parse the command that ends a report, runs it with more flags, and accepts the result. */
async function addAgain(report: string, ...flags: readonly string[]): Promise<void> {
  const [, command = ""] = /top of the project: (.*)\n(?:Nothing was .*\n)?$/.exec(report) ?? [];
  expect(command, report).not.toBe("");
  const script = `npx() { shift 3; printf '%s\\0' "$PWD" "$@"; }; ${command}`;
  const words = execFileSync("sh", ["-c", script], { cwd: root, encoding: "utf8" });
  const [directory = "", ...args] = words.split("\0").slice(0, -1);
  const { status, output } = await runReceipts(directory, args.toSpliced(2, 0, ...flags));
  expect(status, output).toBe(0);
  await acceptWith();
  expect(await rerunReport()).toMatch(/^recorded /);
}

const reports = [["rerun"], ["accept", "job", "--record"]];

const acceptInOldDirectory = shareProject(async () => {
  newRepository({ "old/job.sh": "date +%N > t.txt", "old/source.c": "1" });
  const command = ["--recorded", "--reads", "source.c", "--", "sh", "job.sh"];
  await runReceipts(inRoot("old"), ["add", "job", ...command]);
  await acceptWith();
  commit();
});

test.for(reports)("after a move, %s ends with a repair that keeps every input", async (args) => {
  await acceptInOldDirectory();
  git("mv", "old", "new");
  const { output } = await receipts(...args);
  expect(output).not.toMatch(/job --record\n|--exit/);
  await addAgain(output);
  write("new/source.c", "2");
  expect(await rerunReport()).toMatch(/^bad job/);
});

test("after a move, the repair keeps what was public and what was withheld", async () => {
  const script = "cat a.csv b.csv c.csv d.csv | wc -l";
  const files = { "old/job.sh": script, "old/a.csv": "1", "old/b.csv": "2", "old/c.csv": "3" };
  newRepository({ ...files, "old/d.csv": "4" });
  await added("other", "wc -l old/b.csv", { withhold: ["old/b.csv"] });
  const command = [
    "--recorded",
    "--withhold=a.csv",
    "--publish=c.csv",
    "--publish=job.sh",
    "--",
    "sh",
    "job.sh",
  ];
  await runReceipts(inRoot("old"), ["add", "job", ...command]);
  await acceptWith();
  commit();
  git("mv", "old", "new");
  git("rm", "--cached", "new/d.csv");
  write("new/.gitignore", "d.csv\n");
  const { output } = await receipts("rerun", "job");
  await receipts("remove", "other");
  await addAgain(output);
  const withheld = findWithheldFiles([runNamed("job")], root).inputs;
  expect([...withheld.keys()].sort()).toEqual(["new/a.csv", "new/b.csv", "new/d.csv"]);
});

const acceptPrivateMonths = shareProject(async () => {
  newRepository({ "data/june.csv": "1\n", "data/july.csv": "2\n" });
  await added("job", "cat data/*.csv | wc -l", { ...recorded, withhold: ["data"] });
  await acceptWith();
});

test.for(reports)("after a private file is deleted, %s keeps the other private", async (args) => {
  await acceptPrivateMonths();
  fs.rmSync(inRoot("data/june.csv"));
  const { output } = await receipts(...args);
  expect(output).not.toMatch(/--publish|job --record\n/);
  await addAgain(output);
  expect(runNamed("job").materials).toMatchObject([{ name: "data/july.csv", publish: "name" }]);
});

test("if --record names a flag of add, it gives the command that takes the flag", async () => {
  newRepository({ "post/job.sh": "echo $A" });
  const command = ["--recorded", "--env", "A=b c", "--", "sh", "job.sh"];
  await runReceipts(inRoot("post"), ["add", "job", ...command]);
  await acceptWith();
  write("post/job.sh", "echo $A; exit 3");
  const { output } = await receipts("accept", "job", "--record");
  expect(output).toContain("--exit 3");
  await addAgain(output, "--exit", "3");
  expect(read("accepted/job/stdout.txt")).toBe("b c\n");
});

const recordOnTwoBranches = shareProject(async () => {
  newRepository({ "job.sh": "date +%N > t.txt" });
  await added("job", ["sh", "job.sh"], recorded);
  await acceptWith();
  commit();
  git("branch", "other");
  await receipts("accept", "job", "--record");
  commit();
  git("checkout", "other");
  await receipts("accept", "job", "--record");
  commit();
});

test.for([
  ["keeps one recording", false],
  ["records again if an input has changed", true],
] as const)("the advice for two branches that recorded a run %s", async ([, isEdited]) => {
  await recordOnTwoBranches();
  const [theirs, ours] = ["@{-1}", "HEAD"].map((branch) => git("show", `${branch}:t.txt`));
  expect(() => git("merge", "-")).toThrow();
  if (isEdited) write("job.sh", "date +1%N > t.txt");
  fs.rmSync(inRoot("t.txt"));
  const { output } = await receipts("accept");
  const [, restore = ""] = /: git (restore .*)/.exec(output) ?? [];
  expect(restore, output).not.toBe("");
  const conflict = /^<{7}.*\n([\s\S]*?)(?:^\|{7}[\s\S]*?)?^={7}\n[\s\S]*?^>{7}.*\n/gm;
  write(manifestPath, read(manifestPath).replace(conflict, "$1"));
  git(...restore.split(" "));
  const accepted = await receipts("accept");
  expect(accepted.status, accepted.output).toBe(isEdited ? 1 : 0);
  const [, again] = /again: npx --no -- receipts (.*)/.exec(accepted.output) ?? [];
  if (again) expect(await receipts(...again.split(" "))).toMatchObject({ status: 0 });
  expect(await rerunReport()).toMatch(/^recorded job/);
  expect([theirs, ours].indexOf(read("t.txt"))).toBe(isEdited ? -1 : 1);
});

test("the advice to add a run again declares only the package files that were declared", async () => {
  newRepository({ "job.sh": "cat package.json uv.lock", "package.json": "{}", "uv.lock": "1" });
  await added("job", ["sh", "job.sh"], { ...recorded, reads: ["uv.lock"] });
  await acceptWith();
  write("job.sh", `${read("job.sh")}; exit 3`);
  await addAgain((await receipts("accept", "job", "--record")).output, "--exit", "3");
  expect(runNamed("job").recorded?.upgradable).toEqual([{ name: "package.json" }]);
});

test("an npm script can be recorded with an empty home directory in which npx has run", async () => {
  const scripts = { bench: "date +%N" };
  newRepository({ "package.json": JSON.stringify({ scripts }), ".npmrc": "update-notifier=false" });
  vi.stubEnv("HOME", fs.mkdtempSync(inRoot("../home-")));
  for (const name of Object.keys(process.env)) if (/^npm_/i.test(name)) vi.stubEnv(name, undefined);
  execFileSync("npx", ["--no", "--call", "true"], { cwd: root });
  await added("job", ["npm", "run", "--silent", "bench"], recorded);
  await acceptWith();
  expect(await rerunReport()).toMatch(/^recorded job/);
});

test.for([
  ["cat data/a.csv", false],
  ["cat data/a.csv; echo $P >/dev/null", true],
  ["node -e process.env.P", true],
] as const)("add of `%s` warns about the variable P: %s", async ([script, isWarned]) => {
  newRepository({ "data/a.csv": "P,U\n" });
  vi.stubEnv("P", "1");
  expect((await addOutput("job", script, recorded)).includes("mentions P,")).toBe(isWarned);
});

test.for([
  ["wc -l out/a.csv out/a.parquet", false],
  ["node out/a.js", true],
  ["out/main; true", true],
] as const)("add of `%s` asks for the sources of an input: %s", async ([script, isAsked]) => {
  newRepository({ ".gitignore": "out\n.receipts\n" });
  for (const name of ["a.csv", "a.js"]) write(`out/${name}`, "1\n");
  write("out/a.parquet", "\0");
  fs.copyFileSync("/bin/true", inRoot("out/main"));
  expect((await addOutput("job", script, recorded)).includes("built from sources")).toBe(isAsked);
});

test("add says that a clone lacks an ignored input, unless the run is recorded", async () => {
  newRepository({ ".gitignore": "a.csv\n.receipts\n", "b.csv": "2\n" });
  write("a.csv", "1\n");
  const note = /A clone will lack a\.csv,.*--recorded/;
  expect(await addOutput("job", "cat a.csv b.csv | wc -l")).toMatch(note);
  expect(await addOutput("job", "cat a.csv b.csv | wc -l", recorded)).not.toContain("will lack");
  expect(await addOutput("other", "wc -l b.csv", { withhold: ["b.csv"] })).not.toContain(
    "will lack",
  );
});

const acceptTiming = shareProject(async (options: Partial<AddOptions>) => {
  newRepository({ "job.sh": "cat package.json; date +%N > t.txt", "package.json": "{}" });
  await added("job", ["sh", "job.sh"], options);
  await acceptWith();
  commit();
});

test.for([
  ["package.json", recorded, true],
  ["job.sh", { ...recorded, historical: true }, true],
  ["job.sh", recorded, false],
] as const)(
  "after an edit of %s (%j), rerun advises restoring an overwritten output: %s",
  async ([name, options, isEnough]) => {
    await acceptTiming(options);
    write(name, `${read(name)}\n`);
    write("t.txt", "by hand");
    const report = await rerunReport();
    expect(report.includes("Restore the output t.txt"), report).toBe(isEnough);
    expect(report.includes("rebuild that first")).toBe(!isEnough);
    git("restore", "t.txt");
    expect((await rerunReport()).startsWith("recorded")).toBe(isEnough);
  },
);

test("a conversion names the package files that it does not watch, and its advice works", async () => {
  newRepository({ ".gitignore": "env\n.receipts\n", "requirements.txt": "six==1\n" });
  write("env/pyvenv.cfg", "");
  write("env/lib/six.py", "1");
  await added("job", "cat env/lib/six.py");
  await added("plain", "echo 1");
  await acceptWith();
  const { output } = await receipts("accept", "job", "plain", "--as", "recorded");
  expect(output).toMatch(/job will not report a change of requirements\.txt.*job --record\n/);
  expect(output).not.toContain("plain will not report");
  await receipts("accept", "job", "--record");
  write("requirements.txt", "six==2\n");
  expect((await receipts("rerun")).output).toContain("requirements.txt has changed");
});

test("the first accept of a recorded run backs up the output of a trial by hand", async () => {
  newRepository({ "job.sh": "date +%N > t.txt" });
  write("t.txt", "by hand");
  expect(await addOutput("job", ["sh", "job.sh"], recorded)).not.toContain("warning: t.txt");
  expect(read("t.txt")).toBe("by hand");
  const [backup = ""] = /\.receipts\/backups\/\S+/.exec(await acceptWith()) ?? [];
  expect([backup, "t.txt"].map(read)).toEqual(["by hand", read("accepted/job/t.txt")]);
});

test("add says once that a deploy must provide an ignored library file", async () => {
  const workflow = { ".github/workflows/receipts-pages.yml": "run: npm ci" };
  newRepository({ ".gitignore": "node_modules\n.receipts\n", ...workflow });
  const file = "node_modules/lru/index.js";
  write(file, "1");
  const output = await addOutput("job", `wc -l ${file}`, { reads: [file] });
  expect(output.match(/^.*a deploy .*$/gim)).toEqual([expect.stringContaining("`npm ci`")]);
});

test("a run stays current when npx repeats a directory on PATH, but not with a new one", async () => {
  newRepository({ "a.txt": "1" });
  await added("job", "cat a.txt");
  await acceptWith();
  const { PATH = "" } = process.env;
  vi.stubEnv("PATH", `${PATH.split(":")[0]}:${PATH}`);
  expect((await receipts("status")).output).toMatch(/^current +job/);
  vi.stubEnv("PATH", `${inRoot("../other")}:${PATH}`);
  expect((await receipts("status")).output).toMatch(/^unverified +job/);
});
