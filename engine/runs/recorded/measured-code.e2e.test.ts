import fs from "node:fs";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
import { expect, onTestFinished, test, vi } from "vitest";
import type { AcceptSettings } from "../../accept/acceptable.ts";
import { accept } from "../../commands/accept.ts";
import { audit } from "../../commands/audit.ts";
import { publish } from "../../commands/publish.ts";
import { inRoot, manifestPath } from "../../project.ts";
import {
  acceptAll,
  added,
  addOutput,
  newProject,
  printed,
  read,
  rerunReport,
  shareProject,
  write,
} from "../discovery/project.testing.ts";
import { emptyProvider } from "../programs/provider.ts";

const recorded = { recorded: true };

function acceptBench(settings: Partial<AcceptSettings>) {
  const all = { publish: [], withhold: [], ...settings };
  return printed(() =>
    accept(["bench"], { provider: emptyProvider, previewOnly: false, settings: all }),
  );
}

function edit(name: string, from: string, to: string): void {
  expect(read(name)).toContain(from);
  write(name, read(name).replace(from, to));
}

function build(): void {
  const name = "build/main";
  write(name, "");
  fs.copyFileSync("/bin/true", inRoot(name));
  fs.chmodSync(inRoot(name), 0o755);
}

const addProgram = () => added("bench", ["sh", "run.sh"], { ...recorded, reads: ["src"] });

/** File times advance in ticks of a few milliseconds. */
async function applyInOrder(steps: readonly (() => unknown)[]): Promise<void> {
  for (const step of steps) await setTimeout(20).then(step);
}

const editSource = () => write("src/main.c", "two");

test.each<[string, (() => unknown)[]]>([
  ["an edited source", [acceptAll, editSource]],
  ["a new source", [acceptAll, () => write("src/new.c", "")]],
  ["a deleted source", [acceptAll, () => fs.rmSync(inRoot("src/util.c"))]],
  [
    "an edit after a build",
    [acceptAll, () => fs.appendFileSync(inRoot("build/main"), "1"), editSource],
  ],
  ["an edited source and script", [acceptAll, editSource, () => write("run.sh", "build/main 2")]],
  ["an edit before the first accept", [editSource]],
])("--record refuses the old build after %s, until it is rebuilt", async (_, steps) => {
  newProject({ "src/main.c": "one", "src/util.c": "", "run.sh": "build/main" });
  build();
  await addProgram();
  await applyInOrder(steps);
  expect(await rerunReport()).toMatch(/rebuild that first.\n.*--record/);
  await expect(acceptBench({ record: true })).rejects.toThrow(/src\/\w+.c changed.*Rebuild first/);
  build();
  await acceptBench({ record: true });
  expect(await rerunReport()).toMatch(/^recorded bench/);
});

test("a source that does not matter passes when it is only saved again, or the run is added again", async () => {
  newProject({ "src/main.c": "one", "run.sh": "true" });
  await addProgram();
  await applyInOrder([acceptAll, () => write("src/main.c", "one")]);
  await acceptBench({ record: true });
  await applyInOrder([editSource, addProgram, acceptAll]);
  expect(await rerunReport()).toMatch(/^recorded bench/);
});

/** Avoids /tmp, which the sandbox hides anyway. */
function buildOutside(name: string): string {
  const top = fs.realpathSync(fs.mkdtempSync("/var/tmp/receipts-outside-"));
  onTestFinished(() => fs.rmSync(top, { recursive: true }));
  const file = path.join(top, name);
  fs.cpSync("/bin/true", file, { dereference: true });
  return file;
}

test.each(["build/main", "bin/main"])(
  "the program %s outside the project is refused, or named if it is on PATH",
  async (name) => {
    newProject({});
    const file = buildOutside(name);
    for (const command of [[file], `${file}; true`])
      await expect(added("bench", command, recorded)).rejects.toThrow(
        RegExp(`notice a change: .*/${name}\\. `),
      );
    vi.stubEnv("PATH", `${path.dirname(file)}:${process.env["PATH"]}`);
    const output = await addOutput("bench", "main; node -e 0; date", recorded);
    expect(output).toMatch(RegExp(`is not noticed: [^,]*/${name}\\. If you measure`));
  },
);

const packages = {
  "package.json": '{"scripts":{"bench":"node bench.cjs 1000"},"dependencies":{"fast":"1"}}',
  "package-lock.json": '{"fast":"1"}',
  "requirements.txt": "slow==1",
  "node_modules/fast/index.js": "",
  "lib/package.json": '{"main":"v1.js","dependencies":{"fast":"1"}}',
  "lib/v1.js": "",
  "bench.cjs": 'require("fast"); require("./lib"); require("fs").readFileSync("requirements.txt");',
  "run.sh": "node --run bench",
};

const projects = {
  recorded: shareProject(async () => {
    newProject(packages);
    await added("bench", ["sh", "run.sh"], recorded);
    await acceptAll();
  }),
  converted: shareProject(async () => {
    newProject(packages);
    await added("bench", ["sh", "run.sh"]);
    await acceptAll();
    await acceptBench({ as: "recorded" });
  }),
};

async function publishAndAudit() {
  await printed(() => publish("site", { allowUnavailable: false }));
  return auditSite();
}

function auditSite() {
  const digests = { manifest: undefined, execution: undefined, wait: undefined };
  return printed(() =>
    audit("site", { ...digests, rerun: true, "allow-partial": false, json: false }),
  );
}

test.each([
  ["recorded", "package.json", ['"fast":"1"', '"fast": "2"'], "passes"],
  ["recorded", "package-lock.json", ["1", "2"], "passes"],
  ["recorded", "package.json", ["1000", "5"], "passes"],
  ["recorded", "package.json", ["{", '{"imports":{},'], "passes"],
  ["recorded", "requirements.txt", ["1", "2"], "passes"],
  ["recorded", "lib/package.json", ["v1", "v2"], "fails"],
  ["converted", "package.json", ['"fast":"1"', '"fast":"2"'], "passes"],
  ["converted", "package.json", ["1000", "5"], "passes"],
  ["converted", "lib/package.json", ["v1", "v2"], "fails"],
] as const)("in a %s run, an edit of %s (%j) %s", async (kind, name, [from, to], outcome) => {
  await projects[kind]();
  edit(name, from, to);
  const report = await rerunReport();
  expect(report).toMatch(outcome === "passes" ? /^recorded bench/ : /^bad bench/);
  if (outcome === "fails") {
    await expect(acceptBench({ as: "recorded" })).rejects.toThrow(`${name} differs`);
    return;
  }
  await acceptAll();
  expect(await rerunReport()).toContain(`${name} has changed since the recording`);
  expect(await publishAndAudit()).toMatchObject({
    result: 0,
    output: expect.stringContaining(`changed since: ${name}`),
  });
});

test.each([
  ["package.json", true],
  ["*.json", true],
  ["package.json", false],
])(
  "after --reads %s, an edit of package.json always fails (added as recorded: %s)",
  async (name, isRecorded) => {
    newProject(packages);
    await added("bench", ["sh", "run.sh"], { recorded: isRecorded, reads: [name] });
    await acceptAll();
    await acceptBench({ as: "recorded" });
    for (const size of ["10001", "10002"]) {
      edit("package.json", "1000", size);
      expect(await rerunReport()).toMatch(/^bad bench/);
      await expect(acceptBench({ as: "recorded" })).rejects.toThrow("package.json differs");
      await acceptBench({ record: true });
    }
    edit("requirements.txt", "1", "2");
    expect(await rerunReport()).toMatch(/^recorded bench/);
  },
);

test.each([
  ["node --run bench", [], true],
  ["node --run bench", ["package.json"], false],
  ["node bench.cjs", [], false],
])(
  "add of `%s` with --reads %j advises --reads package.json: %s",
  async (script, reads, isAdvised) => {
    newProject(packages);
    const output = await addOutput("bench", script, { ...recorded, reads });
    expect(output.includes("--reads package.json")).toBe(isAdvised);
  },
);

test("the seal covers the upgradable inputs", async () => {
  await projects.recorded();
  write(manifestPath, read(manifestPath).replace(/("upgradable":[^\]]*)package.json/, "$1run.sh"));
  expect(await rerunReport()).toMatch(/^fail bench/);
});

test("an upgrade between add and accept passes, and is reported", async () => {
  newProject(packages);
  await added("bench", ["sh", "run.sh"], recorded);
  edit("package-lock.json", "1", "2");
  await acceptAll();
  expect(await rerunReport()).toMatch(/^recorded bench[\s\S]*package-lock.json has changed since/);
});

test("the audit fails if a copy lacks the package.json of a nested package", async () => {
  await projects.recorded();
  expect((await publishAndAudit()).result).toBe(0);
  fs.rmSync(inRoot("site/sources/lib/package.json"));
  write("site/SHA256SUMS", read("site/SHA256SUMS").replace(/.*sources\/lib\/package.json\n/, ""));
  expect((await auditSite()).output).toContain("sources/lib/package.json is missing");
});
