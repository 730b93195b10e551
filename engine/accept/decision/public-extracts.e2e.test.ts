import { existsSync } from "node:fs";
import { expect, test } from "vitest";
import { newRepository } from "../../git/repository.testing.ts";
import { inRoot } from "../../project.ts";
import { added, shareProject, write } from "../../runs/discovery/project.testing.ts";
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
const splitOrDebug = `. ./local.csv; ${split}; [ -z "$DEBUG" ] || cp rain.csv all.csv`;

/** The download is short at first, so its extracts become public without a flag. */
const acceptJob = shareProject(async (script: string, stations: string, isIgnored: boolean) => {
  newRepository({
    ".gitignore": isIgnored ? "rain.csv\nlocal.csv\n" : "",
    "local.csv": "DEBUG=\n",
    "rain.csv": stations.replaceAll(/(\w+) ?/g, "S $1\n"),
    year: "2026",
    mask: "XXXXX",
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
  ["every row is new, and it has a word that was not public", "withheld", { script: printMasked }, { year: "2027", mask: "woods", "rain.csv": newYear["rain.csv"] }, "north-2027.csv"],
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
