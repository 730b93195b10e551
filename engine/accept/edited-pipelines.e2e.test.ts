import { expect, test } from "vitest";
import { artifactsDirectory } from "../project.ts";
import { read, shareProject, write } from "../runs/discovery/project.testing.ts";
import { editScripts, newPipeline, readResult, receipts, untraced } from "./pipeline.testing.ts";

const pay = "echo $((4000 + 711)) >data/pay.csv";
const more = "echo 2 >data/b.csv";

test("a former output that its author has edited is an input of a wildcard", async () => {
  await newPipeline({ more, show: "cat data/*.csv" });
  editScripts({ more: "echo 0" });
  write("data/b.csv", "3\n");
  await receipts("accept");
  expect(readResult("show")).toBe("1 3");
});

test("a recorded run with ** reports a new output of its producer", async () => {
  await newPipeline({ more, "show --recorded --reads **": "cat data/b.csv; ls data" });
  editScripts({ more: `${more}; echo 3 >data/c.txt` });
  await receipts("accept more");
  expect(await receipts("rerun", 1)).toContain("data/c.txt");
});

const report = "cat data/*.csv >report.txt";

const addAfter = shareProject(async (words: string, later: string, variables: typeof untraced) => {
  await newPipeline({ [words]: "echo 0" }, variables);
  editScripts({ later });
  await receipts("add later -- sh later.sh");
  await receipts("accept later");
});

/** Adds a run after a recording with `**`, and gives that a new script. Returns the command that adds the recording. */
async function editRecordingBefore(later: string, bench: string, flags = "", variables = untraced) {
  const words = `bench --recorded --reads **${flags}`;
  await addAfter(words, later, variables);
  editScripts({ bench });
  return `add ${words} -- sh bench.sh`;
}

const record = "accept bench --record";

test.for([
  ["only writes", more, record],
  ["reads git's index", `git status >/dev/null 2>&1; ${more}`, record],
  ["is added again", more, undefined],
] as const)(
  "a wildcard sees the new output of an untraced recording with ** that %s",
  async ([, script, command]) => {
    const add = await editRecordingBefore(report, script);
    await receipts(command ?? add);
    await receipts("accept");
    expect(read("report.txt")).toBe("1\n2\n");
  },
);

test("--reads DIRECTORY does not make a recording with ** depend on a later output there", async () => {
  await receipts(await editRecordingBefore("cat data/*.csv >data/all.txt", more, " --reads data"));
  await receipts("accept");
  expect(read("data/all.txt")).toBe("1\n2\n");
});

const listSizes = "find data -type f -printf '%f:%s\\n' | sort";

test.for(["", " --network"])(
  "an untraced recording with **%s sees a later output only with --reads, and says so",
  async (flags) => {
    const add = await editRecordingBefore(more, listSizes, flags);
    expect(await receipts(record)).toContain("does not see the outputs of later");
    expect(readResult("bench")).toBe("a.csv:2");
    expect(await receipts("rerun")).not.toContain("is new");

    expect(await receipts(add.replace("**", "** --reads data/b.csv"))).not.toContain("not see");
    await receipts("accept");
    expect(readResult("bench")).toBe("a.csv:2 b.csv:2");
    await receipts(record);
    expect(readResult("bench")).toBe("a.csv:2 b.csv:2");
  },
);

test("a traced recording with ** sees a later output", async () => {
  await editRecordingBefore(more, listSizes, "", { RECEIPTS_TRACE: "1" });
  expect(await receipts(record)).not.toContain("not see");
  expect(readResult("bench")).toBe("a.csv:2 b.csv:2");
});

test("a new recording names its output that a producer's wildcard does not see", async () => {
  await newPipeline({ report, "bench --recorded": "cat report.txt" });
  editScripts({ bench: `cat report.txt; ${more}` });
  expect(await receipts("accept bench --record")).toContain("report does not see data/b.csv");
});

test("accepting a reader does not name its old output as hidden from its producer", async () => {
  await newPipeline({ "sum --reads **": "echo 1 >sum.txt", plot: "cp sum.txt plot.txt" });
  editScripts({ plot: "cp sum.txt plot.txt; echo done" });
  expect(await receipts("accept plot")).not.toContain("does not see");
});

test("the accept that withholds a file quotes no failing reader", async () => {
  await newPipeline({ pay: "echo 0", check: "! grep -h .. data/*.csv >&2" });
  editScripts({ pay });
  expect(await receipts("accept --withhold data/pay.csv", 1)).not.toMatch(/\b4711\b/);
});

test("the accept that withholds a file keeps its rows out of all reports", async () => {
  await newPipeline({ more, join: "cat data/*.csv >all.txt", check: "! grep .. all.txt >&2" });
  editScripts({ more: `${more}; ${pay.replace("pay", "c")}` });
  write(".git/info/exclude", "/data/c.csv\n");
  expect(await receipts("accept --withhold data/c.csv", 1)).not.toMatch(/\b4711\b/);
  expect(read(`${artifactsDirectory}/rerun.json`)).not.toMatch(/\b4711\b/);
});

test("a recorded run with ** needs consent for a result of a withheld output", async () => {
  await newPipeline({
    "pay --publish pay.sh --withhold data/pay.csv": pay,
    "show --publish show.sh --recorded --reads **": "echo 0",
  });
  await receipts("accept show --publish stdout.txt");
  editScripts({ show: "cat data/*.csv" });
  expect(await receipts("accept show --record", 1)).toContain("--publish stdout.txt");
  await receipts("add show --reads ** -- sh show.sh");
  expect(await receipts("accept show", 1)).toContain("--publish stdout.txt");
});
