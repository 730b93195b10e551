import fs from "node:fs";
import http from "node:http";
import type { AddressInfo } from "node:net";
import os from "node:os";
import path from "node:path";
import { decodeManifest } from "@receipts/formats/engine/manifest.ts";
import { expect, onTestFinished, test, vi } from "vitest";
import type { AcceptSettings } from "../../accept/acceptable.ts";
import { formatTestResult } from "../../attest/statements.ts";
import { runReceipts } from "../../command-line.testing.ts";
import { accept } from "../../commands/accept.ts";
import { audit } from "../../commands/audit.ts";
import { publish } from "../../commands/publish.ts";
import { status } from "../../commands/status.ts";
import { git } from "../../git/git.ts";
import { inRoot, manifestPath, root } from "../../project.ts";
import { collectAcceptedChanges } from "../../workflow/accepted-changes.ts";
import { formatResults } from "../../workflow/text.ts";
import {
  acceptAll,
  added,
  addOutput,
  listNames,
  newProject,
  printed,
  read,
  rerunReport,
  runNamed,
  shareProject,
  write,
} from "../discovery/project.testing.ts";
import { emptyProvider } from "../programs/provider.ts";
import { rerunAll } from "../rerun-all.ts";
import { joinShards, saveShard } from "../shards.ts";

const recorded = { recorded: true };
const timing = "cat work.txt > /dev/null; date +%s%N > time.txt";

/** Creates a repository with a recorded timing, and a run that is derived from it. */
const createBenchmark = shareProject(async (options: { historical?: boolean } = {}) => {
  newProject({ "work.txt": "one\n", ".gitignore": ".receipts\nsite\n" });
  git("init", "-q");
  commit();
  await added("bench", timing, { ...recorded, ...options });
  await added("digits", "wc -c < time.txt");
  await acceptAll();
});

/** Creates a project with a recorded timing that is not accepted yet. */
const addTiming = shareProject(async () => {
  newProject({ "work.txt": "one\n" });
  await added("bench", timing, recorded);
});

function commit(): string {
  git("add", "-A");
  git("-c", "user.name=t", "-c", "user.email=t@example.org", "commit", "-qm", "step");
  return git("rev-parse", "HEAD").toString().trim();
}

function acceptWith(ids: string[], settings: Partial<AcceptSettings>, previewOnly = false) {
  const all = { publish: [], withhold: [], ...settings };
  return printed(() => accept(ids, { provider: emptyProvider, previewOnly, settings: all }));
}

async function deploy() {
  vi.stubEnv("RECEIPTS_DEPLOY", "1");
  const { result, output } = await printed(() => publish("site", { allowUnavailable: false }));
  expect(result, output).toBe(0);
}

function auditSite() {
  const digests = { manifest: undefined, execution: undefined, wait: undefined };
  return printed(() =>
    audit("site", { ...digests, rerun: true, "allow-partial": false, json: false }),
  );
}

function remove(...names: string[]): void {
  for (const name of names) fs.rmSync(inRoot(name), { recursive: true });
}

test("accept reports the exit code of a new recording, and then that the results are unchanged", async () => {
  await addTiming();
  const report = async () => (await acceptWith(["bench"], {})).output;
  expect(await report()).toMatch(/new +bench exit 0.*1 of 1 results accepted/s);
  expect(await report()).toMatch(/recorded bench not run.*results are unchanged/s);
  write("work.txt", "two\n");
  expect(await report()).toMatch(/bench not run.*0 of 1 results accepted/s);
  await acceptWith(["bench"], { record: true }, true);
  expect(await report()).toMatch(/changed +bench exit 0/);
});

test("a recorded run keeps an execution without tracer or sandbox, on disk, with only its inputs", async () => {
  newProject({ "work.txt": "one\n", "other.txt": "" });
  const script =
    'cat work.txt; grep TracerPid /proc/self/status; readlink /proc/self/ns/mnt; stat -f -c %T . "$TMPDIR"; grep -q "TracerPid:.0" /proc/self/status && echo *; true';
  await added("bench", script, recorded);
  await acceptAll();
  const output = read("accepted/bench/stdout.txt");
  expect(output).toContain(`TracerPid:\t0\n${fs.readlinkSync("/proc/self/ns/mnt")}\n`);
  expect(output).not.toMatch(/tmpfs|other\.txt/);
});

test("accept keeps the reviewed recording, and executes it again only for a named run with --record", async () => {
  await addTiming();
  const reviewed = read(".receipts/artifacts/bench/time.txt");
  expect(await rerunReport({ reuse: false })).toMatch(/^unknown bench/);
  await acceptAll();
  await acceptAll();
  expect(read("accepted/bench/time.txt")).toBe(reviewed);
  await expect(acceptWith([], { record: true })).rejects.toThrow("needs the ID");
  await acceptWith(["bench"], { record: true }, true);
  const previewed = read(".receipts/artifacts/bench/time.txt");
  expect(previewed).not.toBe(reviewed);
  expect(read("accepted/bench/time.txt")).toBe(reviewed);
  await acceptWith(["bench"], {});
  expect([read("accepted/bench/time.txt"), read("time.txt")]).toEqual([previewed, previewed]);
});

test("accept refuses a recording whose input has changed since", async () => {
  await addTiming();
  write("work.txt", "two\n");
  await expect(acceptAll()).rejects.toThrow(
    /work.txt has changed since[\s\S]*accept bench --record/,
  );
});

test("a download needs --network, is fetched once, and deploys without its server", async () => {
  let requests = 0;
  const server = http.createServer((_, response) => response.end(`request ${++requests}`));
  onTestFinished(() => void server.close());
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  newProject({ "get.mjs": "console.log(await (await fetch(process.argv[2])).text());" });
  for (const options of [{}, recorded])
    await expect(added("data", ["node", "get.mjs", url], options)).rejects.toThrow(
      "--recorded --network",
    );
  const tolerant = `node get.mjs ${url} 2> /dev/null | wc -l`;
  expect(await addOutput("data", tolerant, recorded)).toContain("kept execution had the network");
  requests = 0;
  await added("data", ["node", "get.mjs", url], { ...recorded, network: true });
  await acceptAll();
  await deploy();
  expect([requests, read("site/artifacts/data/stdout.txt")]).toEqual([1, "request 1\n"]);
  expect(await auditSite()).toMatchObject({
    result: 0,
    output: expect.stringContaining("0 of 1 run reproduced"),
  });
  write("get.mjs", "");
  expect(await rerunReport()).toMatch(/^bad data/);
});

const editManifest = (from: string, to: string) =>
  write(manifestPath, read(manifestPath).replace(from, to));

test.each<[string, () => unknown]>([
  ["an edited input", () => write("work.txt", "two\n")],
  ["a deleted input", () => remove("work.txt")],
  ["an edited accepted output", () => write("accepted/bench/time.txt", "1\n")],
  ["an edited copy of an output", () => write("time.txt", "1\n")],
  ["an edited command", () => editManifest("date +", "sleep 60; date +")],
  [
    "an edited digest",
    () => {
      write("work.txt", "");
      editManifest(
        runNamed("bench").materials[0]?.digest?.sha256 ?? "",
        "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855",
      );
    },
  ],
])(
  "a recorded run fails after %s, and names the command that records it again",
  async (_, change) => {
    await createBenchmark();
    change();
    expect(await rerunReport()).toMatch(/^(bad|fail) bench[\s\S]*receipts accept bench --record/);
    expect((await printed(() => status({ json: false }))).output).toMatch(/^stale +bench/);
  },
);

test("a run without inputs that is added again does not pass on the earlier result", async () => {
  newProject({});
  await added("clock", "date +%N", recorded);
  await acceptAll();
  await added("clock", "date +%s", recorded);
  remove(".receipts/artifacts");
  expect(await rerunReport()).toMatch(/^fail clock/);
});

test("a recorded run is counted apart in the cache, shards, attestation, history and audit", async () => {
  await createBenchmark();
  const rerun = await rerunAll({ provider: emptyProvider, twice: true });
  expect([...rerun.executions.keys()]).toEqual(["digits"]);
  expect(Object.keys(JSON.parse(read(".receipts/artifacts/reuse.json")).runs)).toEqual(["digits"]);
  expect(formatTestResult(rerun.after, rerun.comparisons, null)).not.toContain("bench");
  await saveShard(inRoot(".receipts/shard"), rerun);
  const joined = await joinShards(inRoot(".receipts/shard"), () => undefined);
  expect(joined.comparisons.map(({ verdict }) => verdict)).toEqual(["recorded", "good"]);
  await deploy();
  expect(JSON.parse(read("site/history.json")).deploys[0].verdicts).toEqual({
    good: 1,
    unavailable: 0,
    recorded: 1,
  });
  expect(read("site/deploy-manifest.json")).toBe(read(manifestPath));
  expect(read(manifestPath)).not.toContain(`"${os.hostname()}`);
  const { result, output } = await auditSite();
  expect(output).toMatch(
    /1 of 2 runs reproduced \(1 recorded\)[\s\S]*publisher's word.*depend on it: digits/,
  );
  expect(result).toBe(0);
  remove("site/sources/work.txt");
  expect((await auditSite()).result).toBe(1);
});

test("a pull request comment names a new or converted recorded result, and does not count it as matching", async () => {
  await createBenchmark();
  const comment = async (base: string) => {
    const { report, after } = await rerunAll({ provider: emptyProvider });
    const results = {
      commit: base,
      projectPath: ".",
      runs: report.runs,
      changes: collectAcceptedChanges(base, after),
    };
    return formatResults(results, { max: 9999, measure: ({ length }) => length, more: "" });
  };
  expect(await comment("HEAD")).toMatch(/1 of 2 runs match.*1 recorded[\s\S]*\*\*new\*\* `bench`/);
  const base = commit();
  await acceptWith(["digits"], { as: "recorded" });
  expect(await comment(base)).toMatch(/0 of 2 runs match[\s\S]*\*\*changed\*\* `digits`/);
});

test("a historical run passes after its input changes, and only the digest of that input is published", async () => {
  await createBenchmark({ historical: true });
  expect(runNamed("bench").recorded?.commit).toEqual({
    sha: git("rev-parse", "HEAD").toString().trim(),
    clean: true,
  });
  write("work.txt", "two\n");
  expect(await rerunReport()).toMatch(
    /^recorded bench[\s\S]*work.txt has changed since the recording/,
  );
  await deploy();
  expect(fs.existsSync(inRoot("site/sources/work.txt"))).toBe(false);
  await added("lines", "wc -l work.txt");
  await acceptAll();
  await deploy();
  expect(read("site/sources/work.txt")).toBe("two\n");
  expect(await auditSite()).toMatchObject({
    result: 0,
    output: expect.stringContaining("changed since: work.txt"),
  });
});

test("an accepted run becomes recorded without its tool, and must execute after it is converted back", async () => {
  newProject({ "data.txt": "40\n" });
  const tools = inRoot("../tools");
  fs.mkdirSync(tools);
  fs.writeFileSync(path.join(tools, "plot"), "#!/bin/sh\ncat data.txt\n", { mode: 0o755 });
  const original = process.env["PATH"];
  vi.stubEnv("PATH", `${tools}:${original}`);
  await added("old", ["plot"]);
  await acceptAll();
  const before = read(manifestPath);
  vi.stubEnv("PATH", original);
  write("data.txt", "41\n");
  await expect(acceptWith(["old"], { as: "recorded" })).rejects.toThrow("data.txt differs");
  write("data.txt", "40\n");
  await acceptWith(["old"], { as: "recorded" });
  expect(Object.keys(runNamed("old").recorded ?? {})).toEqual(["listings", "seal"]);
  vi.stubEnv("PATH", `${tools}:${original}`);
  await acceptWith(["old"], { as: "rerun" });
  expect(read(manifestPath)).toBe(before);
  expect(await rerunReport()).toBe("good old");
});

test("withheld inputs, outputs and secrets may be absent at a deploy, and a file fails where it differs", async () => {
  newProject({ "staff.csv": "52000\n61000\n", ".gitignore": ".receipts\nstaff.csv\nclean.csv\n" });
  git("init", "-q");
  vi.stubEnv("TOKEN", "the first secret");
  await added("clean", "sort -r staff.csv > clean.csv", { ...recorded, "secret-env": ["TOKEN"] });
  await acceptAll();
  await added("count", "wc -l < clean.csv");
  expect(await rerunReport()).toContain("Add it again with --recorded");
  await added("count", "wc -l < clean.csv", recorded);
  await acceptWith(["count"], { publish: ["stdout.txt"] });
  expect(fs.existsSync(inRoot("accepted/clean/clean.csv"))).toBe(false);
  for (const name of ["staff.csv", "clean.csv"]) {
    const text = read(name);
    write(name, "1\n");
    expect(await rerunReport()).toMatch(/^bad clean/);
    write(name, text);
  }
  vi.stubEnv("TOKEN", undefined);
  remove("staff.csv", "clean.csv", ".receipts");
  await deploy();
  expect(read("site/artifacts/count/stdout.txt")).toBe("2\n");
  expect(read("site/deploy-manifest.json")).not.toContain("seal");
  expect((await auditSite()).result).toBe(0);
});

test("add refuses varying output with the line beyond the tolerance, and names --recorded", async () => {
  newProject({});
  const script = "for n in a b c d; do date +$n\\ 1.1%N; done; date +peak\\ %s%N";
  await expect(added("bench", script, { tolerance: "0.5" })).rejects.toThrow(
    /\+ peak[\s\S]*--recorded/,
  );
  expect(decodeManifest(read(manifestPath)).runs).toEqual([]);
});

test.each([
  ["a tree", "find photos -type f | wc -l", "photos/new/4.jpg"],
  ["the top directory", "ls | grep -c txt", "d.txt"],
])(
  "a recorded run that only lists %s sees its files, and warns about a new one",
  async (_, script, name) => {
    const names = ["photos/1.jpg", "photos/.2.jpg", "photos/old/3.jpg", "a.txt", "b.txt", "c.txt"];
    newProject(Object.fromEntries(names.map((each) => [each, each])));
    await added("count", `${script}; date +%N`, recorded);
    await acceptAll();
    expect(read("accepted/count/stdout.txt")).toMatch(/^3\n/);
    expect(await rerunReport()).toMatch(/^recorded count/);
    write(name, "new");
    expect(await runReceipts(root, ["rerun"])).toMatchObject({
      status: 0,
      output: expect.stringMatching(/warning: count lists .* is new/),
    });
  },
);

test("Python's search for modules makes no inputs, and add names what the kept execution lacked", async () => {
  const script = 'import os, random\nprint(os.environ.get("SIZE"), random.random())\n';
  newProject({ "bench.py": script, "notes.txt": "" });
  vi.stubEnv("SIZE", "5");
  expect(await addOutput("bench", ["python3", "bench.py"], recorded)).toMatch(
    /none of your environment variables[\s\S]*mentions SIZE,/,
  );
  expect(listNames(runNamed("bench").materials)).toEqual(["bench.py"]);
});

test.each([recorded, { ...recorded, network: true }])(
  "add refuses git's history and files outside the project with %o",
  async (options) => {
    newProject({ "../home/staff.csv": "private\n", "work.txt": "" });
    git("init", "-q");
    commit();
    vi.stubEnv("HOME", inRoot("../home"));
    await expect(added("log", "git log | wc -l", options)).rejects.toThrow("git's history");
    for (const script of [`cat ${inRoot("../home/staff.csv")}`, "cat ~/staff.csv | wc -l"])
      await expect(added("staff", script, options)).rejects.toThrow(/outside the project.*staff/);
  },
);

test("a run with --network gets proxy variables and declared ones, and no others", async () => {
  newProject({});
  vi.stubEnv("API_TOKEN", "made-up-token");
  vi.stubEnv("no_proxy", "example.org");
  vi.stubEnv("CITY", "Kyoto");
  const options = { ...recorded, network: true, env: ["CITY"] };
  await added("data", 'echo "$API_TOKEN,$no_proxy,$CITY"', options);
  expect(read(".receipts/artifacts/data/stdout.txt")).toBe(",example.org,Kyoto\n");
});

test("a deploy fails if a recorded run read an earlier version of a withheld output", async () => {
  newProject({ "staff.csv": "1\n", ".gitignore": ".receipts\nstaff.csv\nclean.csv\n" });
  git("init", "-q");
  await added("clean", "sort staff.csv > clean.csv", recorded);
  await added("count", "wc -l < clean.csv", recorded);
  await acceptAll();
  write("staff.csv", "1\n2\n");
  await acceptWith(["clean"], { record: true });
  remove("staff.csv", "clean.csv", ".receipts");
  expect(await rerunReport()).toMatch(/bad count[\s\S]*differs from the accepted output of clean/);
});

test("a recorded run fails if only some of its private inputs are absent, and the advice repairs it", async () => {
  const files = { "data/a.csv": "1\n", "data/b.csv": "2\n", "rates.txt": "3\n" };
  newProject({ ...files, ".gitignore": ".receipts\ndata\n" });
  git("init", "-q");
  commit();
  const add = () =>
    added("sum", "cat rates.txt data/*.csv | wc -l", { ...recorded, withhold: ["rates.txt"] });
  await add();
  await acceptAll();
  remove("data/b.csv");
  expect(await rerunReport()).toMatch(/^bad sum[\s\S]*data\/b.csv is missing/);
  await expect(acceptWith(["sum"], { record: true })).rejects.toThrow(/add sum .*--recorded -- /);
  await add();
  await acceptWith(["sum"], { publish: ["stdout.txt"] });
  expect(read("accepted/sum/stdout.txt")).toBe("2\n");
  remove("data");
  expect(await rerunReport()).toMatch(/^recorded sum/);
});

test("a converted run names no commit", async () => {
  await createBenchmark();
  await acceptWith(["digits"], { as: "historical" });
  expect(runNamed("digits").recorded).toMatchObject({ historical: true });
  expect(runNamed("digits").recorded).not.toHaveProperty("commit");
});

test("--record names a changed upstream run, and records in dependency order", async () => {
  newProject({ "source.txt": "1\n" });
  await added("first", "cat source.txt > a.txt");
  await added("second", "cat a.txt > b.txt", recorded);
  await added("third", "cat b.txt > c.txt", recorded);
  await acceptAll();
  write("source.txt", "2\n");
  expect(await rerunReport({ only: "second" })).toContain("a.txt comes from first");
  await expect(acceptWith(["second"], { record: true })).rejects.toThrow("receipts accept first\n");
  await acceptWith(["first"], {});
  await expect(acceptWith(["third"], { record: true })).rejects.toThrow("second third --record");
  expect((await acceptWith(["third", "second"], { record: true })).result).toBe(0);
  expect(read("accepted/third/c.txt")).toBe("2\n");
});

test("a preview is accepted only by name, and can be discarded", async () => {
  await createBenchmark();
  const accepted = read("time.txt");
  await acceptWith(["bench"], { record: true }, true);
  await acceptWith(["digits"], {});
  expect((await acceptWith([], {})).output).toContain("accept bench --discard");
  expect(read("time.txt")).toBe(accepted);
  await acceptWith(["bench"], { discard: true });
  await acceptWith(["bench"], {});
  expect(read("time.txt")).toBe(accepted);
  await expect(acceptWith(["bench"], { discard: true })).rejects.toThrow("has no preview");
});

test("a rerun restores an ignored public output of a recorded run from accepted/", async () => {
  newProject({ ".gitignore": ".receipts\n/data/\n" });
  git("init", "-q");
  await added("get", "mkdir -p data; date +%N > data/a.csv", recorded);
  await acceptAll();
  remove("data", ".receipts");
  await rerunReport();
  expect(read("data/a.csv")).toBe(read("accepted/get/data/a.csv"));
});

test("publish does not list a changed input of a historical run as public", async () => {
  await createBenchmark({ historical: true });
  write("work.txt", "two\n");
  const { output } = await printed(() => publish("site", { allowUnavailable: false }));
  expect(output).toMatch(/sources\/:\n {2}time.txt\nInputs that have changed.*\n {2}work.txt\n/);
});

test("accept labels the markers that rest on a recorded run, and a page without the label fails", async () => {
  const marker = (target: string, value: string) =>
    `<!-- receipts ${target} -->${value}<!-- /receipts -->`;
  const [time, sum, fixed] = ["bench time.csv", "sum stdout.txt /0", "fixed stdout.txt /0"];
  newProject({
    "post.md": `${marker(time, "\n")}\n\nIt is ${marker(sum, "")} s, not ${marker(fixed, "")}.\n`,
  });
  await added("bench", "printf 'ms\\n3\\n' > time.csv", recorded);
  await added("sum", "tail -1 time.csv");
  await added("fixed", "echo 7");
  await acceptAll();
  await acceptAll();
  const label = "(Based on recorded results.)";
  const page = `${marker(time, "\n\n| ms |\n| ---: |\n| 3 |\n\n")}\n\n${label}\n\nIt is ${marker(sum, "3")} s, not ${marker(fixed, "7")}. ${label}\n`;
  expect(read("post.md")).toBe(page);
  write("site/post.html", `<p>It is ${marker(sum, "3")} s, not 7. ${label}</p>`);
  await deploy();
  expect((await auditSite()).result).toBe(0);
  write("post.md", page.replace(`. ${label}`, "."));
  await expect(deploy()).rejects.toThrow("has no label");
  await acceptWith(["bench"], { as: "rerun" });
  expect(read("post.md")).not.toContain(label);
});

test("a marker that shows a changed input of a historical run fails, with advice that works", async () => {
  await createBenchmark({ historical: true });
  write("post.md", "It reads <!-- receipts bench work.txt /0 --><!-- /receipts -->.\n");
  await acceptAll();
  write("work.txt", "two\n");
  const error = await deploy().catch(String);
  expect(error).toMatch(/post.md:1: .* delete the marker's two comments.* accept bench --record/);
  expect(error).not.toContain("to update the figures");
  const page = read("post.md");
  write("post.md", page.replaceAll(/<!--.*?-->/g, ""));
  await deploy();
  write("post.md", page);
  await acceptWith(["bench"], { record: true });
  await acceptAll();
  expect(read("post.md")).toContain("-->two<!--");
  await deploy();
});
