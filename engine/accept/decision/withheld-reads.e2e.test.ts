import { rmSync } from "node:fs";
import { expect, test } from "vitest";
import { machines, readAllBelow } from "../../git/repository.testing.ts";
import { artifactsDirectory, inRoot, reportsDirectory } from "../../project.ts";
import { read, write } from "../../runs/discovery/project.testing.ts";
import { editScripts, newPipeline, readResult, receipts } from "../pipeline.testing.ts";

const pay = "echo $((4000 + 711)) >data/pay.csv";
const isDisclosed = () => readAllBelow(inRoot("accepted")).includes("4711");
const newPayroll = () => newPipeline({ "pay --withhold data/pay.csv": pay, show: "echo 0" });

test.for(machines)(
  "a wildcard's new withheld output stops its run and their readers until the author consents, %s",
  async ([, variables]) => {
    await newPipeline(
      { join: "cat data/*.csv >all.csv", show: "cat all.csv", pay: "echo 0" },
      variables,
    );
    editScripts({ pay });
    for (const command of ["accept --withhold data/pay.csv", "accept", "accept show"]) {
      const output = await receipts(command, 1);
      expect(output).toMatch(/receipts accept join --publish all\.csv$/m);
      expect(output).not.toMatch(/\b4711\b/);
      expect([isDisclosed(), read("all.csv")]).toEqual([false, "1\n"]);
    }
    await receipts("accept join --publish all.csv");
    editScripts({ pay: `${pay}; echo 2 >data/pay2.csv` });
    await receipts("accept");
    expect(readResult("show")).toBe("1 4711 2");
  },
);

test.for([
  ["cat data/pay.csv", true],
  ["name=pay; cat data/$name.csv", true],
  ["ls data >/dev/null; sh helper.sh", true],
  ["cat data/*.csv", false],
  ["cat */pay.csv", false],
  ["# Not pay.csv\ncat data/*", false],
] as const)("an edit to %j names its withheld input: %s", async ([show, isNamed]) => {
  await newPayroll();
  editScripts({ show, helper: "cat data/pay.csv" });
  await receipts("accept show", isNamed ? 0 : 1);
  expect(isDisclosed()).toBe(isNamed);
});

test.for([
  ["add show --reads **", false],
  ["add other", false],
  ["add other --recorded", false],
  ["add other --publish stdout.txt", true],
] as const)("%s with a wildcard gives consent: %s", async ([command, hasConsent]) => {
  await newPayroll();
  write("all.sh", "cat data/*.csv");
  await receipts(`${command} -- sh all.sh`);
  const output = await receipts("accept", hasConsent ? 0 : 1);
  expect(isDisclosed()).toBe(hasConsent);
  if (hasConsent) return;
  await receipts(/accept \w+ --publish .*/.exec(output)?.[0] ?? "");
  expect(isDisclosed()).toBe(true);
});

test("a --publish from before the withheld input gives no consent, and consent survives another add", async () => {
  await newPayroll();
  await receipts("accept show --publish stdout.txt");
  editScripts({ show: "cat data/*.csv" });
  await receipts("accept show", 1);
  await receipts("accept show --publish stdout.txt");
  await receipts("add show -- sh show.sh");
  await receipts("accept show");
});

test("a run with ** that searches a withheld output needs consent once that changes its result", async () => {
  await newPipeline({
    "show --reads **": "grep -h 1 data/*.csv",
    "pay --withhold data/pay.csv": "echo 0 >data/pay.csv",
  });
  editScripts({ pay });
  expect(await receipts("accept", 1)).toContain("accept show --publish stdout.txt");
  expect(isDisclosed()).toBe(false);
});

test.for(
  machines.flatMap(([name, it]) =>
    ["accept", "remove pay"].map((step) => [step, name, it] as const),
  ),
)(
  "the copy of a withheld output that %s leaves behind still needs consent, %s",
  async ([command, , variables]) => {
    await newPipeline({ show: "cat data/*.csv", pay: "echo 0" }, variables);
    editScripts({ pay });
    await receipts("accept pay --withhold data/pay.csv");
    editScripts({ pay: pay.replace("data/", "") });
    await receipts(command);
    rmSync(inRoot(artifactsDirectory), { recursive: true });
    expect(await receipts("accept show", 1)).toContain("No run writes data/pay.csv");
    expect(isDisclosed()).toBe(false);
    rmSync(inRoot("data/pay.csv"));
    await receipts("accept show");
    expect(readResult("show")).toBe("1");
  },
);

test.for(machines)(
  "no report quotes a run that gets withheld rows through other runs, until those are accepted, %s",
  async ([, variables]) => {
    await newPipeline(
      {
        join: "cat data/*.csv >all.csv",
        sort: "sort all.csv | tee sorted.csv",
        show: "cat sorted.csv",
        check: "! grep .. all.csv >&2",
        pay: "echo 0",
      },
      variables,
    );
    editScripts({ pay });
    write("README.md", "<!-- receipts show stdout.txt -->\n<!-- /receipts -->\n");
    await receipts("accept pay --withhold data/pay.csv");
    for (const command of ["accept", "rerun --all", "rerun --format json"]) {
      const output = await receipts(command, 1);
      const reports = [`${artifactsDirectory}/rerun.json`, `${reportsDirectory}/accepted.html`];
      expect([output, ...reports.map((file) => read(file))].join(), command).not.toMatch(
        /\b4711\b/,
      );
    }
    await receipts("accept join --publish all.csv");
    expect(await receipts("rerun", 1)).toContain("+ 2: 4711");
  },
);
