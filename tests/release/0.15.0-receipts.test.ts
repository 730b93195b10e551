import {
  appendFileSync,
  copyFileSync,
  existsSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { fixtureText, readTree } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { restoreProject } from "./restored-project.ts";
import { runScript } from "./support.ts";

const installed = installedPackages("receipts");

const listFilesWith = (text: string, directory: string) =>
  Object.entries(readTree(directory)).flatMap(([name, content]) =>
    content.includes(text) ? [name] : [],
  );

test("a psql notebook of release 0.15.0 executes a new cell and value with its stored driver, and its workflow finds the version of psql", async () => {
  const { inProject, receipts } = restoreProject(installed, "0.15.0");
  appendFileSync(
    inProject("src/posts/ferries.mdx"),
    "\n```{psql}\nselect 7000 + 804 as added;\n```\n\nIt is `{psql} select 9000 + 15`.\n",
  );
  receipts("accept");
  expect(readFileSync(inProject("accepted/ferries/stdout.txt"), "utf8")).toMatch(/7804.*9015/s);
  expect(readFileSync(inProject("ferries/run_cells.sh"), "utf8")).toBe(
    fixtureText("0.15.0/receipts/project/ferries/run_cells.sh"),
  );

  // The rest of the step would install that version.
  const { jobs } = parse(readFileSync(inProject(".github/workflows/receipts-pages.yml"), "utf8"));
  const steps: { run?: string }[] = jobs.build.steps;
  const [readMajor] = steps.flatMap(({ run = "" }) => /^major=.*?\.json\)$/ms.exec(run) ?? []);
  const major = await runScript(inProject("."), `${readMajor}\necho "$major"`);
  expect(Number(major)).toBeGreaterThanOrEqual(15);
});

test("a psql notebook of release 0.15.0 gets the new driver once its own is deleted, and remove deletes an old driver", () => {
  const { inProject, receipts } = restoreProject(installed, "0.15.0");
  const stored = readTree(inProject("accepted/ferries"));
  rmSync(inProject("src/posts/tides.mdx"));
  receipts("remove tides");
  expect(existsSync(inProject("tides/run_cells.sh"))).toBe(false);
  rmSync(inProject("ferries/run_cells.sh"));
  receipts("accept");
  expect(readFileSync(inProject("ferries/run_cells.sh"), "utf8")).toContain("<pid1>");
  expect(readTree(inProject("accepted/ferries"))).toEqual(stored);
});

describe("a pipeline with withheld outputs, created by release 0.15.0", () => {
  const openPipeline = () => restoreProject(installed, "0.15.0", "pipeline");

  test("keeps its outputs, and publishes a withheld row only in the output that has consent", () => {
    const { inProject, receipts } = openPipeline();
    const stored = readTree(inProject("accepted"));
    for (const command of ["rerun --all", "accept", "publish ../copy"]) receipts(command);
    expect(readTree(inProject("accepted"))).toEqual(stored);
    expect(listFilesWith("ann,7351", inProject("../copy"))).toEqual(["artifacts/join/all.csv"]);
  });

  test("needs new consent after an edit of the writer and the reader", () => {
    const { inProject, receipts } = openPipeline();
    writeFileSync(inProject("pay.sh"), "echo ann,$((7000 + 352)) >data/pay.csv\n");
    appendFileSync(inProject("join.sh"), "echo end >>all.csv\n");
    receipts("accept", 1);
    receipts("accept --publish all.csv");
    expect(readFileSync(inProject("accepted/join/all.csv"), "utf8")).toBe(
      "north,11\nann,7352\nend\n",
    );
  });

  test("stores a dropped withheld output that comes back only with consent", () => {
    const { inProject, receipts } = openPipeline();
    copyFileSync(inProject("../leftover.csv"), inProject("extra/bonus.csv"));
    receipts("accept", 1);
    expect(listFilesWith("bea,8462", inProject("accepted"))).toEqual([]);
    receipts("accept tally --publish stdout.txt");
    expect(listFilesWith("bea,8462", inProject("accepted"))).toEqual(["tally/stdout.txt"]);
  });

  test("deletes the directory that it created, once no run writes there", () => {
    const { inProject, receipts } = openPipeline();
    expect(existsSync(inProject("out"))).toBe(true);
    writeFileSync(inProject("chart.sh"), "echo none\n");
    receipts("accept");
    expect(existsSync(inProject("out"))).toBe(false);
  });
});
