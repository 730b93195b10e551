import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, rmSync } from "node:fs";
import os from "node:os";
import { expect, onTestFinished, test, vi } from "vitest";
import { runReceipts } from "./command-line.testing.ts";
import { refreshPreview } from "./index.ts";
import { manifestPath, root } from "./project.ts";
import { machines, newProjectOn } from "./runs/discovery/machines.testing.ts";
import {
  acceptAll,
  added,
  newProject,
  read,
  shareProject,
  write,
} from "./runs/discovery/project.testing.ts";
import { createRunGraph } from "./runs/inputs/run-graph.ts";
import { emptyProvider } from "./runs/programs/provider.ts";
import { createInputTracker } from "./watch/replaced-inputs.ts";
import { rerunEdited } from "./watch/rerun-edited.ts";

const config = { "receipts.config.mjs": 'export const codeBlocks = ["posts"];' };
const notebook = (id: string, code: string) => `---\nreceipt: ${id}\n---\n~~~{sh}\n${code}\n~~~\n`;
const readOutput = (id: string) => read(`.receipts/artifacts/${id}/stdout.txt`);

let stalls = 0;

/** Returns a command that outlasts the test, and functions that observe its processes. */
function createStall() {
  stalls += 1;
  const command = `sleep ${1000 + stalls}.${process.pid}`;
  const listProcesses = () =>
    execFileSync("ps", ["-A", "-o", "pid=", "-o", "args="], { encoding: "utf8" })
      .split("\n")
      .filter((line) => line.replace(/^ *\d+ +/, "") === command);
  const expectCount = (count: number) => expect.poll(listProcesses).toHaveLength(count);
  return { command, listProcesses, started: () => expectCount(1), ended: () => expectCount(0) };
}

function startPreview() {
  vi.stubEnv("CI", undefined);
  const lines: string[] = [];
  return { lines, preview: refreshPreview({ log: (line) => void lines.push(line) }) };
}

test.for(machines)(
  "a save stops only its own cell, with a child in another process group ($name)",
  async (machine) => {
    const [oak, elm] = [createStall(), createStall()];
    newProjectOn(machine, {
      ...config,
      "posts/oak.mdx": notebook("oak", `timeout 2000 ${oak.command}`),
      "posts/elm.mdx": notebook("elm", elm.command),
    });
    const width = vi.spyOn(os, "availableParallelism").mockReturnValue(2);
    onTestFinished(() => width.mockRestore());
    const { preview } = startPreview();
    await Promise.all([oak.started(), elm.started()]);
    const running = elm.listProcesses();
    write("posts/elm.mdx", read("posts/elm.mdx").replace("~~~", "Prose.\n\n~~~"));
    write("posts/oak.mdx", notebook("oak", "echo 42"));
    await oak.ended();
    expect(elm.listProcesses()).toEqual(running);
    rmSync("posts/elm.mdx");
    expect(await preview).toMatchObject({ error: undefined, outdated: new Map() });
    await elm.ended();
    expect(readOutput("oak")).toContain("42");
    expect(() => readOutput("elm")).toThrow("ENOENT");
    expect(Object.keys(JSON.parse(read(".receipts/artifacts/reuse.json")).runs)).toEqual(["oak"]);
  },
);

test.for(machines)(
  "a run is restarted by a file that is not yet its input, but not by prose or a log ($name)",
  async (machine) => {
    const stall = createStall();
    newProjectOn(machine, {
      ...config,
      "posts/a.mdx": notebook("oak", ". ../tools/new.sh"),
      "tools/new.sh": stall.command,
    });
    const { lines, preview } = startPreview();
    await stall.started();
    for (const name of ["posts/b.mdx", "posts/.a.mdx.swp", "dev.log", ".astro/types.d.ts"])
      write(name, "Text.");
    write("posts/a.mdx", `${read("posts/a.mdx")}\nProse.\n`);
    // The log would name any of those before this file.
    write("tools/other.sh", "");
    await expect
      .poll(() => lines.find((line) => line.startsWith("Stopped")))
      .toContain("tools/other.sh");
    write("tools/new.sh", "echo 42");
    expect((await preview).error).toBeUndefined();
    expect(readOutput("oak")).toContain("42");
  },
);

test("a run with unknown inputs ends although a program keeps writing a file of the project", async () => {
  newProject({
    ...config,
    "posts/a.mdx": notebook("oak", ". ../new.sh"),
    "new.sh": "sleep 0.3; echo 42",
  });
  const writer = setInterval(() => write("state.db", ""), 50);
  await startPreview().preview.finally(() => clearInterval(writer));
  expect(readOutput("oak")).toContain("42");
});

test("a run ends although a program keeps appending to its input", async () => {
  newProject({ "data.txt": "42\n", "a.sh": "head -1 data.txt" });
  await added("oak", ["sh", "a.sh"]);
  write("a.sh", "sleep 0.5; head -2 data.txt");
  const append = () => appendFileSync("data.txt", "7\n");
  append();
  const writer = setInterval(append, 50);
  onTestFinished(() => clearInterval(writer));
  await startPreview().preview;
  expect(readOutput("oak")).toBe("42\n7\n");
});

test("after many restarts, a saved script stops its run and that run's reader at once, but saved data does not", async () => {
  const script = "fs.copyFileSync(process.argv[2], 'copy.txt');";
  newProject({ "count.mjs": `import fs from "node:fs"; ${script}`, "events.txt": "1" });
  const entries = [
    await added("count", ["node", "count.mjs", "events.txt"]),
    await added("show", ["cat", "copy.txt"]),
  ];
  const restarts = new Map(["count.mjs", "events.txt"].map((name) => [name, 30]));
  const track = createInputTracker({ entries }, restarts);
  const tracked = entries.map((run) => track(run, createRunGraph(entries)));
  const listReplaced = () => Promise.all(tracked.map(({ findReplaced }) => findReplaced()));
  write("events.txt", "12");
  expect(await listReplaced()).toEqual([undefined, undefined]);
  write("count.mjs", "console.log(42);");
  expect(await listReplaced()).toEqual(["count.mjs", "count.mjs"]);
});

test("receipts dev gives the reader of a stopped run no verdict until that run has a result", async () => {
  const stall = createStall();
  newProject({ "make.sh": "echo 1 >made.txt" });
  await added("make", ["sh", "make.sh"]);
  await added("show", ["cat", "made.txt"]);
  await acceptAll();
  write("make.sh", stall.command);
  const verdicts: string[] = [];
  const finished = rerunEdited(new Set(["make"]), emptyProvider, ({ run, verdict }) => {
    verdicts.push(`${verdict} ${run.id}`);
  });
  await stall.started();
  write("make.sh", "echo 42 >made.txt");
  await finished;
  expect(verdicts).toEqual(["edited make", "edited show"]);
});

test("deleting the endless cell of an accepted notebook ends the preview, which marks its result as outdated", async () => {
  const stall = createStall();
  newProject({ ...config, "posts/a.mdx": notebook("oak", "echo 1") });
  await acceptAll();
  write("posts/a.mdx", notebook("oak", stall.command));
  const { preview } = startPreview();
  await stall.started();
  write("posts/a.mdx", "Prose.");
  expect((await preview).outdated.get("oak")).toContain("no post has its cells");
});

const addChain = shareProject(async () => {
  newProject({ "source.txt": "echo 1" });
  await added("make", "cat source.txt >made.sh");
  await added("use", ". ./made.sh >used.txt");
  await added("show", "cat used.txt");
});

test.for([
  ["the input of the run that it reads", () => write("source.txt", "echo 42")],
  ["its command", () => write(manifestPath, read(manifestPath).replace(". ./made.sh", "echo 42"))],
] as const)("a run and its reader start again after a change to %s", async ([, save]) => {
  const stall = createStall();
  await addChain();
  write("source.txt", stall.command);
  const { preview } = startPreview();
  await stall.started();
  save();
  expect((await preview).hasFailed).toBe(false);
  expect(readOutput("show")).toBe("42\n");
});

test.for([
  ["without posts", {}],
  ["with posts", config],
] as const)(
  "receipts dev follows saves during its first pass, in a project %s",
  async ([, files]) => {
    const stall = createStall();
    newProject({ ...files, "early.sh": "echo 1", "slow.sh": "echo 1" });
    for (const id of ["early", "slow"]) await added(id, ["sh", `${id}.sh`]);
    write("early.sh", "echo 2");
    write("slow.sh", stall.command);
    const server = spawn(process.execPath, [`${import.meta.dirname}/main.ts`, "dev"]);
    const closed = once(server, "close");
    onTestFinished(async () => {
      server.kill();
      await closed;
    });
    let output = "";
    server.stdout.on("data", (chunk) => {
      output += chunk;
    });
    await stall.started();
    write("slow.sh", stall.command);
    await expect.poll(() => output).toContain("Waiting for the run slow");
    expect(output).not.toContain("Stopped");
    write("early.sh", "echo 3");
    write("slow.sh", "echo 42");
    await expect.poll(() => ["early", "slow"].map(readOutput)).toEqual(["3\n", "42\n"]);
    await stall.ended();
  },
);

test("a saved post reruns its cells and the runs that read them, and leaves the others unchecked", async () => {
  const block = (id: string, code: string) => `~~~sh receipt=sums/${id}\n${code}\n~~~\n`;
  vi.stubEnv("CI", undefined);
  newProject({
    ...config,
    "posts/oak.mdx": block("total", "echo 1 > n.txt"),
    "posts/elm.mdx": notebook("elm", "cat data.txt"),
    "elm/data.txt": "before",
  });
  expect(await runReceipts(root, ["accept"])).toMatchObject({ status: 0 });
  write("posts/copy.mdx", block("copy", "cat n.txt"));
  expect(await runReceipts(root, ["accept"])).toMatchObject({ status: 0 });
  await refreshPreview({});
  // Only a check of elm could notice this.
  write("elm/data.txt", "after");
  write("posts/oak.mdx", block("total", "echo 2 > n.txt"));
  await refreshPreview({ saved: ["posts/oak.mdx"] });
  expect(["sums/copy", "elm"].map(readOutput)).toEqual(["2\n", expect.stringContaining("before")]);
  await refreshPreview({ saved: ["elm/data.txt"] });
  expect(readOutput("elm")).toContain("after");
});
