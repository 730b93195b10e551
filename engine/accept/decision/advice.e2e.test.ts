import { rmSync } from "node:fs";
import { expect, test, vi } from "vitest";
import { newRepository } from "../../git/repository.testing.ts";
import { rerunForPreview } from "../../preview.ts";
import { followAdvice } from "../../privacy/advice.testing.ts";
import { artifactsDirectory, inRoot } from "../../project.ts";
import { read, shareProject, write } from "../../runs/discovery/project.testing.ts";
import { emptyProvider } from "../../runs/programs/provider.ts";
import { formatExplanation } from "../../runs/report/report.ts";
import { rerunEdited } from "../../watch/rerun-edited.ts";
import { receipts } from "../pipeline.testing.ts";
import { withAcceptRefusal } from "./advice.ts";
import { isPublic, newPayroll, row } from "./payroll.testing.ts";

/** A recording selects withheld rows, and another one publishes their count. */
const newRecordings = shareProject(async () => {
  newRepository({
    ".gitignore": "hr\nrows.csv\n",
    "hr/pay.csv": row,
    "rows.sh": "cat hr/pay.csv >rows.csv",
    "count.sh": "cat rows.csv | wc -l",
  });
  await receipts("add rows --publish rows.sh --recorded -- sh rows.sh");
  await receipts("accept");
  await receipts("add count --publish count.sh --recorded -- sh count.sh");
  await receipts("accept count --publish stdout.txt");
});

async function openAsClone(): Promise<void> {
  await newRecordings();
  for (const name of ["hr", "rows.csv", artifactsDirectory])
    rmSync(inRoot(name), { recursive: true });
}

test.for(["rerun", "publish ../site"])(
  "%s advises the consent that a changed result needs, and then its reader's accept",
  async (command) => {
    await newPayroll();
    await receipts("add next -- cat count.txt");
    await receipts("accept");
    write("pay.csv", row.repeat(2));
    const report = await receipts(command, 1);
    await followAdvice(report);
    await followAdvice(report, "next reads from count");
    expect(read("accepted/next/stdout.txt")).toBe("2\n");
  },
);

test("rerun advises to record a private result as a preview, and then to consent", async () => {
  await newRecordings();
  write("count.sh", "cat rows.csv rows.csv | wc -l");
  const report = await receipts("rerun", 1);
  await followAdvice(report, "To record it again");
  await followAdvice(report, "then consent");
  expect(read("accepted/count/stdout.txt")).toBe("2\n");
});

test.for([
  ["", "its results need your consent", 1],
  [" --withhold rows.txt", "its results need your consent", 1],
  [" --publish count.txt", "To withhold them", 1],
  [" --preview", "its results need your consent", 0],
] as const)(
  "after accept%s, one command publishes a changed result and withholds a new one",
  async ([flags, label, status]) => {
    await newPayroll();
    write("count.sh", "cat pay.csv pay.csv | tee rows.txt | wc -l >count.txt");
    await followAdvice(await receipts(`accept count${flags}`, status), label);
    expect(read("accepted/count/count.txt")).toBe("2\n");
    expect(await isPublic(row)).toBe(false);
  },
);

test("--publish after a change of a previewed recording's input reports that change", async () => {
  await newRecordings();
  await receipts("accept rows --record --preview");
  write("hr/pay.csv", row.repeat(2));
  const report = await receipts("accept rows --publish rows.csv", 2);
  expect(report).toContain("hr/pay.csv");
  await followAdvice(report, "To record it again");
});

test("the development servers advise a preview and consent for a private recording", async () => {
  await newRecordings();
  write("count.sh", "cat rows.csv rows.csv | wc -l");
  const reports = [(await rerunForPreview({}, { showsPrivate: true })).outdated.get("count")];
  await rerunEdited(new Set(["count"]), emptyProvider, (it, summarize) => {
    if (it.run.id === "count") reports.push(formatExplanation(withAcceptRefusal(it, summarize())));
  });
  expect(reports).toEqual(Array(2).fill(expect.stringContaining("then consent")));
  await followAdvice(reports[1] ?? "", "To record it again");
  await followAdvice(reports[1] ?? "", "then consent");
});

test("add promises no digest for the .env file of an ordinary run", async () => {
  newRepository({ ".gitignore": ".env\n", ".env": "TOKEN=1\n" });
  expect(await receipts("add size -- wc -l .env")).not.toContain("will contain its digest");
});

test("rerun does not promise that accept restores a withheld output", async () => {
  await newRecordings();
  write("rows.csv", "edited\n");
  const report = await receipts("rerun", 1);
  expect(report).toContain(
    "no copy of the withheld rows.csv. Put the accepted version back, or move",
  );
  expect(report).not.toContain("restores");
  rmSync(inRoot("rows.csv"));
  await receipts("rerun");
});

test.for(["rows", "count"])("in a clone, recording %s again advises no add", async (id) => {
  await openAsClone();
  const report = await receipts(`accept ${id} --record`, 2);
  expect(report).toContain("Provide the file");
  expect(report).not.toContain("npx --no -- receipts add");
});

// biome-ignore format: one case per line
test.for([
  ["cat rows.csv | wc -l", "rows.csv", "1"],
  ["cat hr/pay.csv 2>/dev/null | wc -l", "hr/pay.csv", "1"],
  ["cat hr/*.csv | wc -l", "hr/pay.csv", "1"],
  ["cat hr/pay.csv | wc -l", "hr/pay.csv", "0"],
] as const)("in a clone, add refuses %j for %s with RECEIPTS_TRACE=%s", async ([script, file, trace]) => {
  await openAsClone();
  vi.stubEnv("RECEIPTS_TRACE", trace);
  write("other.sh", script);
  const report = await receipts("add other -- sh other.sh", 2);
  expect(report).toContain(`looks for the withheld ${file}, which this machine lacks`);
});

test("an edited run that looks for a missing withheld file is refused, until the runs of that file are removed", async () => {
  await openAsClone();
  write("other.sh", "echo 1");
  await receipts("add other --publish other.sh -- sh other.sh");
  await receipts("accept other");
  write("other.sh", "cat hr/pay.csv 2>/dev/null | wc -l");
  const report = await receipts("accept other", 1);
  expect(read("accepted/other/stdout.txt")).toBe("1\n");
  await followAdvice(report, "gone for good");
  await receipts("accept other");
});
