import fs from "node:fs";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { publish } from "../../commands/publish.ts";
import { rerunProject } from "../../commands/rerun.ts";
import { assumeEveryFile } from "../../git/repository.testing.ts";
import { inRoot, manifestPath, openProject } from "../../project.ts";
import { readManifest } from "../manifest/manifest-file.ts";
import { emptyProvider } from "../programs/provider.ts";
import { joinShards } from "../shards.ts";
import { getRunStatuses } from "../status.ts";
import {
  allMachines,
  anyMachine,
  installProgram,
  type Machine,
  machines,
  newProjectOn,
  runInProject,
  usualMachines,
} from "./machines.testing.ts";
import {
  acceptAll,
  added,
  addOutput,
  printed,
  read,
  rerunReport,
  write,
} from "./project.testing.ts";

// Observed runs with and without strace and bubblewrap.

const neither = { name: "neither", tracer: false, sandbox: false };
const rerun = (save?: string) =>
  printed(() => rerunProject(undefined, { all: false, twice: false, json: false, save }));

describe("a run with the glob **", () => {
  test("passes after unrelated edits, in a shard and in a publication, and fails on another output", async () => {
    newProjectOn(neither, { "a.txt": "1\n", "about.md": "Helo\n", "old.md": "" });
    runInProject("git init -q; git add .");
    await added("demo/a", "cat a.txt");
    await assumeEveryFile("demo/a");
    await acceptAll();
    const manifest = read(manifestPath);
    runInProject("echo Hello > about.md; git rm -qf old.md; echo > new.md; git add new.md");
    const [status] = await getRunStatuses(await readManifest(), emptyProvider);
    expect(status?.state).toBe("unverified");
    expect(await rerun("../shard")).toMatchObject({ result: 0 });
    const joined = await joinShards("../shard", () => {});
    expect([joined.comparisons[0]?.verdict, joined.sameText]).toEqual(["good", true]);
    await printed(() => publish("../site", { allowUnavailable: false }));
    expect(fs.existsSync(inRoot("../site/sources/about.md"))).toBe(false);
    expect(read(manifestPath)).toBe(manifest);
    write("a.txt", "2\n");
    expect(await rerunReport()).toMatch(/^bad.*input a.txt differs.*output stdout changed/s);
  });

  test("is not recorded for a command whose reads are known, which fails on any changed input", async () => {
    newProjectOn(neither, { "a.txt": "1\n" });
    await added("demo/a", "wc -l < a.txt");
    await acceptAll();
    write("a.txt", "2\n");
    expect(await rerunReport()).toMatch(/^bad.*input a.txt differs/s);
  });
});

describe.for(usualMachines)("with $name", (machine) => {
  test("no cached result hides a new file, an ignored file or a changed program", async () => {
    newProjectOn(machine, { "a.csv": "1\n", ".gitignore": "rate\n" });
    installProgram("helper", "echo 1");
    await added("demo/files", "cat *.csv", { reads: ["a.csv"] });
    await added("demo/ignored", "cat rate 2>/dev/null || :");
    await added("demo/program", "helper");
    await acceptAll();
    runInProject("echo 2 > b.csv; echo 2 > rate; echo 'echo 2' >> ../bin/helper");
    expect(await rerunReport()).not.toContain("good");
  });

  test("a new git tag changes the result of git describe, and the command cannot move a tag", async () => {
    newProjectOn(machine, {});
    runInProject("git init -q; git commit -q --allow-empty -m first");
    await added("demo/a", "git describe --tags || echo dev; git tag own || :");
    await acceptAll();
    expect(await rerunReport()).toMatch(/^good/);
    expect(runInProject("git tag v1; git tag")).toBe("v1\n");
    expect(await rerunReport()).toMatch(/^fail.*- v1/s);
  });
});

describe.for(machines)("with $name", (machine) => {
  test("a run ends with its command, whose exit code counts, and its background process is stopped", async () => {
    newProjectOn(machine, {});
    // The background process gets a number of polls, so faster ones shorten the wait.
    const repeat = setInterval;
    vi.stubGlobal("setInterval", (poll: () => void, ms: number) => repeat(poll, ms / 10));
    onTestFinished(() => void vi.unstubAllGlobals());
    const script = "(sleep 600; :) & echo 1; exit 3";
    const seconds = 60;
    const output = await addOutput("demo/a", script, { exit: 3, timeout: seconds });
    expect(read(".receipts/artifacts/demo/a/stdout.txt")).toBe("1\n");
    // Without a tracer, the sandbox ends them unseen.
    if (machine.tracer || !machine.sandbox) expect(output).toContain("left background processes");
  });
});

test.for(anyMachine)(
  "with $name, git describe sees the tags of a linked working tree above the project",
  async (machine) => {
    newProjectOn(machine, {});
    runInProject(`git init -q ../main; cd ../main; git commit -q --allow-empty -m first; git tag v1
    git worktree add -q ../linked; mv ../linked/.git ..`);
    await expect(added("demo/a", "git describe --tags || echo dev")).rejects.toThrow(
      /- v1.*git's history/s,
    );
  },
);

test.for(machines.filter(({ tracer }) => tracer))(
  "with $name, a command that fails only under the tracer is added and rerun without it",
  async (machine) => {
    newProjectOn(machine, {});
    const script = "grep -q '^TracerPid:.0' /proc/$$/status && echo done";
    expect(await addOutput("demo/a", script)).toContain("fails under strace");
    await acceptAll();
    const { result, output } = await rerun();
    expect([result, output]).toEqual([0, expect.stringContaining("demo/a failed under strace")]);
    await expect(added("demo/b", "exit 4")).rejects.toThrow("exited with code 4");
  },
);

const files = { "a.txt": "mine\n", "b.txt": "b\n", "c.txt": "c\n", "node_modules/x": "" };
const hasNoSandbox = ({ sandbox }: Machine) => !sandbox;

// With a trace, add knows which changes are the command's. Without one, it repeats the command.
describe.for(allMachines.filter(hasNoSandbox))("with $name, add", (machine) => {
  test("restores the project files that the command changes, and keeps the changed versions", async () => {
    newProjectOn(machine, files);
    const script = `cd ${inRoot()}; echo new > a.txt; rm -f b.txt; echo + >> c.txt; echo 1 > d.txt`;
    await expect(added("demo/a", script)).rejects.toThrow(
      /Restored a.txt.*Restored b.txt.*Restored c.txt.*Removed the new file d.txt.*PYTHONPATH/s,
    );
    expect(runInProject("cat ?.txt")).toBe("mine\nb\nc\n");
    expect(read(".receipts/recovered/changed-1/a.txt")).toBe("new\n");
  });

  test("keeps a changed version outside build/ in a project without .receipts", async () => {
    newProjectOn(machine, files);
    runInProject("rm -rf .receipts .gitignore");
    openProject(inRoot());
    await expect(added("demo/a", `echo new > ${inRoot("a.txt")}`)).rejects.toThrow(
      "Restored a.txt",
    );
    expect(read(".receipts-backups/recovered/changed-1/a.txt")).toBe("new\n");
    expect(read(".receipts-backups/.gitignore")).toBe("*\n");
    expect(runInProject("ls -A")).not.toMatch(/^(?:build|\.receipts)$/m);
  });

  test("leaves an edit that the user makes while the command runs", async () => {
    newProjectOn(machine, files);
    const script = `touch ${inRoot("../started")}; until test -e ${inRoot("../edited")}; do sleep 0.05; done`;
    const adding = addOutput("demo/a", script);
    await expect.poll(() => read("../started")).toBe("");
    runInProject("echo edited > a.txt; touch ../edited");
    expect(await adding).toContain(
      "a.txt changed while the command ran, and was left as it is now",
    );
    expect([read("a.txt"), read(".receipts/recovered/original-1/a.txt")]).toEqual([
      "edited\n",
      "mine\n",
    ]);
  });
});

describe.for(machines.filter(hasNoSandbox))("with $name, add", (machine) => {
  test("restores a file although the command exceeds its time limit", async () => {
    newProjectOn(machine, files);
    const script = `echo new > ${inRoot("a.txt")}; sleep 600`;
    const seconds = 1;
    await expect(added("demo/a", script, { timeout: seconds })).rejects.toThrow("time limit");
    expect(read("a.txt")).toBe("mine\n");
  });

  test("names the working directory as the cause if the command prints it", async () => {
    newProjectOn(machine, {});
    await expect(added("demo/a", "pwd")).rejects.toThrow("cause: the absolute path");
  });

  test("names a changed library, which it cannot restore", async () => {
    newProjectOn(machine, files);
    const output = await addOutput("demo/a", "cat node_modules/x; : > node_modules/x");
    expect(output).toContain("Cannot restore node_modules/x");
  });
});
