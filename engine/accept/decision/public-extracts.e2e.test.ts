import { once } from "node:events";
import { existsSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { commit, editRuns, newRepository } from "../../git/repository.testing.ts";
import { inRoot } from "../../project.ts";
import { added, read, shareProject, write } from "../../runs/discovery/project.testing.ts";
import { receipts } from "../pipeline.testing.ts";

const rain = (stations: string, firstDay = 100) =>
  stations
    .split(" ")
    .flatMap((station) =>
      Array.from({ length: 40 }, (_, at) => firstDay + at).map(
        (day) => `Station ${station} of the coast,day ${day},${(day * 37) % 101}.25 millimetres\n`,
      ),
    )
    .join("");

const split = 'awk -v year=$(cat year) \'{ print > ($2 "-" year ".csv") }\' rain.csv';
const countRows = "wc -l < rain.csv > north-$(cat year).csv";
const printFirstRow = "head -n 1 rain.csv > north-$(cat year).csv";
const printSums = "seq -f 'Station %g' 400 > north-$(cat year).csv; wc rain.csv";
const printColumns = "grep north rain.csv | cut -d, -f2,3 > north-$(cat year).csv";
const printZeros = "grep north rain.csv | tr 1-9 0 > north-$(cat year).csv";
const printMasked = 'grep north rain.csv | sed "40s/coast/$(cat mask)/" > north-$(cat year).csv';
const printMonthly = "grep north rain.csv > north-$(cut -c3- year).csv";
const printFiltered = 'grep -e "^S " -e "day 1[0-$(cat limit)]" rain.csv > north-$(cat year).csv';
const splitAndCopy = `${split}; [ $(wc -l < local.csv) = 1 ] || cp local.csv all.csv`;
const splitOrDebug = `. ./local.csv; ${split}; [ -z "$DEBUG" ] || cp rain.csv all.csv`;

/** The download is short at first, so its extracts become public without a flag. */
const acceptJob = shareProject(async (script: string, stations: string, isIgnored: boolean) => {
  newRepository({
    ".gitignore": isIgnored ? "rain.csv\nlocal.csv\n" : "",
    "local.csv": "DEBUG=\n",
    "rain.csv": stations.replaceAll(/(\w+) ?/g, "S $1\n"),
    year: "2026",
    mask: "XXXXX",
    limit: "1",
    "job.sh": script,
  });
  await added("job", ["sh", "job.sh"], { withhold: isIgnored ? [] : ["rain.csv"] });
  await receipts("accept");
  write("rain.csv", rain(stations));
  await receipts("accept");
});

const usual = { script: split, stations: "north south", isIgnored: true, flags: "" };
const west = { "rain.csv": rain("north south west") };
const newYear = { year: "2027", "job.sh": split, "rain.csv": rain("north south", 500) };
const named = "--publish north-2026.csv --publish south-2026.csv";

// biome-ignore format: one case per line
test.for([
  ["the data adds a station", "public", {}, west, "west-2026.csv"],
  ["the data adds a station, and every row is new", "public", {}, { "rain.csv": rain("north south west", 500) }, "west-2026.csv"],
  ["the year changes", "public", {}, { year: "2027" }, "north-2027.csv"],
  ["the year and every row change", "public", {}, { year: "2027", "rain.csv": rain("north south", 500) }, "north-2027.csv"],
  ["the year changes, and a row has a new word", "public", {}, { year: "2027", "rain.csv": `${rain("north south")}Station north estimated\n` }, "north-2027.csv"],
  ["a number that is no year changes", "withheld", { script: printMonthly }, { year: "2027" }, "north-27.csv"],
  ["a number changes to another than the next year", "withheld", {}, { year: "2017" }, "north-2017.csv"],
  ["the year changes, and an edit widens its filter", "withheld", { script: printFiltered }, { year: "2027", limit: "3" }, "north-2027.csv"],
  ["it copies another ignored file", "withheld", { script: splitAndCopy }, { "local.csv": rain("east") }, "all.csv"],
  ["an edit adds it", "withheld", {}, { "job.sh": `${split}; cp rain.csv all.csv` }, "all.csv"],
  ["an edit adds it under another year", "withheld", {}, { "job.sh": `${split}; cp rain.csv north-1.csv` }, "north-1.csv"],
  ["it appears beside files that --publish named", "withheld", { flags: named }, west, "west-2026.csv"],
  ["it replaces a file that --publish named", "withheld", { flags: named }, { year: "2027" }, "north-2027.csv"],
  ["it appears beside a single extract", "withheld", { stations: "north" }, { "rain.csv": rain("north west") }, "west-2026.csv"],
  ["it replaces a count", "withheld", { script: countRows }, { year: "2027", "job.sh": split }, "north-2027.csv"],
  ["it replaces a count, and every row is new", "withheld", { script: countRows }, newYear, "north-2027.csv"],
  ["it replaces a single row, and every row is new", "withheld", { script: printFirstRow }, newYear, "north-2027.csv"],
  ["it replaces a long summary, and every row is new", "withheld", { script: printSums }, newYear, "north-2027.csv"],
  ["an edit replaces some of its columns", "withheld", { script: printColumns }, { year: "2027", "job.sh": split }, "north-2027.csv"],
  ["an edit replaces masked rows, and every row is new", "withheld", { script: printZeros }, newYear, "north-2027.csv"],
  ["every row is new, and one has a word that was not public", "withheld", {}, { year: "2027", "rain.csv": `${newYear["rain.csv"]}Station north estimated\n` }, "north-2027.csv"],
  ["every row is new, and it is three times as long", "withheld", {}, { year: "2027", "rain.csv": [500, 600, 700].map((day) => rain("north", day)).join("") }, "north-2027.csv"],
  ["every row is new, and an edit of the same size removes a mask", "withheld", { script: printMasked }, { year: "2027", mask: "woods", "rain.csv": newYear["rain.csv"] }, "north-2027.csv"],
  ["an edit of ignored settings adds it", "withheld", { script: splitOrDebug }, { "local.csv": "DEBUG=1\n" }, "all.csv"],
  ["its source is withheld, but is no ignored download", "withheld", { isIgnored: false }, west, "west-2026.csv"],
] as const)("if %s, a job's new extract is %s", async ([, expected, job, edits, file]) => {
  const { script, stations, isIgnored, flags } = { ...usual, ...job };
  await acceptJob(script, stations, isIgnored);
  if (flags) await receipts(`accept job ${flags}`);
  for (const [name, text] of Object.entries(edits)) write(name, text);
  const output = await receipts("accept");
  expect(existsSync(inRoot(`accepted/job/${file}`))).toBe(expected === "public");
  expect(output).toContain(`${file} ${expected === "public" ? "repeats rows" : "is withheld"}`);
});

/** Accepts a job twice, first with short data, so that its extracts become public without a flag. */
async function acceptTwice(writeData: (getRows: (station: string) => string) => void) {
  writeData((station) => `S ${station}\n`);
  await receipts("accept");
  writeData(rain);
  await receipts("accept");
}

test.for([
  ["a file of the same series", "public", "rain-3.csv"],
  ["an unrelated file", "withheld", "payroll.csv"],
] as const)("if %s joins a directory of downloads, its copy is %s", async ([, expected, name]) => {
  newRepository({
    ".gitignore": "data/\n",
    "data/rain-1.csv": "a\n",
    "data/rain-2.csv": "b\n",
    "job.sh": 'mkdir -p out; for f in data/*.csv; do sort "$f" > "out/$(basename "$f")"; done',
  });
  await added("job", ["sh", "job.sh"]);
  await acceptTwice((getRows) => {
    write("data/rain-1.csv", getRows("north"));
    write("data/rain-2.csv", getRows("south"));
  });
  write(`data/${name}`, rain("west"));
  await receipts("accept");
  expect(existsSync(inRoot("accepted/job/out/rain-1.csv"))).toBe(true);
  expect(existsSync(inRoot(`accepted/job/out/${name}`))).toBe(expected === "public");
});

test.for([
  ["only the year", "public", "1"],
  ["also a filter", "withheld", "3"],
] as const)(
  "if the environment changes %s, the next extract is %s",
  async ([, expected, limit]) => {
    newRepository({
      ".gitignore": "rain.csv\n",
      "rain.csv": "S north\n",
      "job.sh": 'grep -e "^S " -e "day 1[0-$LIMIT]" rain.csv > north-$YEAR.csv',
    });
    vi.stubEnv("YEAR", "2026");
    vi.stubEnv("LIMIT", "1");
    await added("job", ["sh", "job.sh"], { env: ["YEAR", "LIMIT"] });
    await acceptTwice((getRows) => write("rain.csv", getRows("north")));
    vi.stubEnv("YEAR", "2027");
    vi.stubEnv("LIMIT", limit);
    expect(await receipts("accept")).toContain(
      `north-2027.csv ${expected === "public" ? "repeats rows" : "is withheld"}`,
    );
  },
);

test("if an edit of an earlier run adds private rows to the source, the new extract is withheld", async () => {
  newRepository({
    ".gitignore": "/rain.csv\nsource.csv\n",
    "source.csv": "S north\nS south\n",
    "get.sh": "grep -v west source.csv | tr , ';' > rain.csv",
    year: "2026",
    "job.sh": split,
  });
  await added("get", ["sh", "get.sh"]);
  await receipts("accept");
  await added("job", ["sh", "job.sh"]);
  await receipts("accept");
  write("source.csv", rain("north south west"));
  await receipts("accept");
  write("get.sh", "tr , ';' < source.csv > rain.csv");
  expect(await receipts("accept")).toContain("west-2026.csv is withheld");
});

/** Records a download from a local server, and a job that splits it. Only the page `all` has the western station at first. */
async function recordDownload() {
  const pages = { open: "S north\nS south\n", all: rain("north south west") };
  const server = createServer(({ url }, response) =>
    response.end(url === "/all" ? pages.all : pages.open),
  ).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  const script = `const response = await fetch("http://127.0.0.1:${port}/" + process.argv[2]);
    (await import("node:fs")).writeFileSync("rain.csv", await response.text());`;
  newRepository({ ".gitignore": "/rain.csv\n", "get.mjs": script, year: "2026", "job.sh": split });
  const options = { recorded: true, network: true, withhold: ["rain.csv"] };
  await added("get", ["node", "get.mjs", "open"], options);
  await receipts("accept");
  await added("job", ["sh", "job.sh"], { recorded: true });
  await receipts("accept");
  pages.open = rain("north south");
  await receipts("accept get job --record");
  return pages;
}

async function recordInTurn() {
  await receipts("accept get --record");
  return receipts("accept job --record");
}

describe("a job whose download is recorded", () => {
  test("publishes the extract of a station that the server adds", async () => {
    const pages = await recordDownload();
    commit();
    pages.open = pages.all;
    expect(await recordInTurn()).toContain("west-2026.csv repeats rows");
  });

  test("withholds that extract if the former version of the download's run is unknown", async () => {
    const pages = await recordDownload();
    pages.open = pages.all;
    expect(await recordInTurn()).toContain("west-2026.csv is withheld");
  });

  test("withholds an extract that an edit of the download's script adds", async () => {
    await recordDownload();
    commit();
    write("get.mjs", read("get.mjs").replace("process.argv[2]", '"all"'));
    expect(await recordInTurn()).toContain("west-2026.csv is withheld");
  });

  test("withholds an extract that an edit of the download's command adds after an uncommitted recording", async () => {
    const pages = await recordDownload();
    commit();
    pages.open = rain("north south", 500);
    await receipts("accept get job --record");
    await editRuns((run) =>
      run.id === "get" ? { ...run, command: ["node", "get.mjs", "all"] } : run,
    );
    expect(await receipts("accept get job --record")).toContain("west-2026.csv is withheld");
  });
});

test.for([
  ["the data is the same", false, {}],
  ["the data is new", true, { "rain.csv": rain("north south west", 500) }],
] as const)(
  "if the command is edited in the manifest and %s, the new extract is withheld",
  async ([, isCommitted, edits]) => {
    newRepository({
      ".gitignore": "rain.csv\n",
      "rain.csv": "S north\nS south\n",
      "job.sh": 'for name; do grep "$name" rain.csv > "$name.csv"; done',
    });
    await added("job", ["sh", "job.sh", "north", "south"]);
    await acceptTwice((getRows) =>
      write("rain.csv", ["north", "south", "west"].map((name) => getRows(name)).join("")),
    );
    if (isCommitted) commit();
    await editRuns((run) => ({ ...run, command: [...run.command, "west"] }));
    for (const [name, text] of Object.entries(edits)) write(name, text);
    expect(await receipts("accept")).toContain("west.csv is withheld");
  },
);
