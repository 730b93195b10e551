import { existsSync } from "node:fs";
import os from "node:os";
import { decodeManifest, encodeManifest } from "@receipts/formats/engine/manifest.ts";
import { beforeEach, expect, test, vi } from "vitest";
import { nightly } from "../../../tests/support/nightly.ts";
import { machines } from "../../git/repository.testing.ts";
import { inRoot, manifestPath } from "../../project.ts";
import { read, runNamed, write } from "../../runs/discovery/project.testing.ts";
import { editScripts, newPipeline, readResult, receipts, untraced } from "../pipeline.testing.ts";

/** The run with the largest inputs starts first. */
const startsFirst = `echo 0 # ${"-".repeat(80)}`;

// One run at a time makes that order certain.
beforeEach(() => {
  const spy = vi.spyOn(os, "availableParallelism").mockReturnValue(1);
  return () => spy.mockRestore();
});

test.for(machines)(
  "a new reader gets the changed and the new output of a later run, %s",
  async ([, variables]) => {
    await newPipeline({ total: "echo 565 >total.txt", show: startsFirst }, variables);
    editScripts({ total: "echo 655 >total.txt", show: `cat total.txt # ${startsFirst}` });
    expect(await receipts("accept")).toContain("Checking show again.");
    expect(readResult("show")).toBe("655");
    editScripts({ total: "echo 655 >total.txt; echo 7 >more.txt", show: "cat more.txt" });
    await receipts("accept");
    expect(readResult("show")).toBe("7");
  },
);

test.for([
  ["a wildcard", "cat data/*.csv", "1 40", {}],
  ["a missing file", "cat data/b.csv", "40", {}],
  ["a wildcard without the tracer", "cat data/*.csv", "1 40", untraced],
] as const)(
  "an edited run that looks for %s gets another edited run's new output",
  async ([, show, result, variables]) => {
    await newPipeline({ more: "echo 0", show: startsFirst }, variables);
    editScripts({ more: "echo 40 >data/b.csv", show });
    await receipts("accept");
    expect(readResult("show")).toBe(result);
  },
);

test("a run with ** gets the outputs that it needs, and other runs can still read from it", async () => {
  await newPipeline(
    {
      "index --reads **": "ls data >index.txt",
      more: "echo 2 >data/b.csv",
      show: "echo 0 >shown.txt",
    },
    untraced,
  );
  editScripts({ show: "tee shown.txt <index.txt" });
  expect(await receipts("accept")).toContain(
    "index does not see shown.txt, because show depends on index.",
  );
  expect(readResult("show")).toBe("a.csv b.csv");
});

test("a result that lacks the output of a later entry fails, until it is accepted again", async () => {
  await newPipeline({ "count --reads **": "ls data" });
  editScripts({ more: "echo 2 >data/b.csv" });
  await receipts("add more -- sh more.sh");
  await receipts("accept more");
  write(
    manifestPath,
    encodeManifest({
      ...decodeManifest(read(manifestPath)),
      runs: ["count", "more"].map(runNamed),
    }),
  );
  expect(await receipts("rerun", 1)).toContain("data/b.csv");
  await receipts("accept count");
  expect(readResult("count")).toBe("a.csv b.csv");
});

test.for([[["accept"]], [["accept more", "accept show"]]] as const)(
  "%j deletes the copy of a dropped output that its reader can do without",
  async ([commands]) => {
    await newPipeline({ more: "echo 2 >data/b.csv", show: "cat data/*.csv" });
    editScripts({ more: "echo 0" });
    for (const command of commands)
      expect(await receipts(command)).toMatch(
        command === "accept more" ? /Accept them too: .* accept show/ : "deleted  data/b.csv",
      );
    expect([readResult("show"), existsSync(inRoot("data/b.csv"))]).toEqual(["1", false]);
  },
);

test("the copy of a dropped output stays if its reader fails without it, and then becomes a source", async () => {
  await newPipeline({ more: "echo 2 >data/b.csv", show: "cat data/b.csv" });
  editScripts({ more: "echo 0" });
  const output = await receipts("accept", 1);
  expect(output).toMatch(
    /kept because show reads it.*no longer written by more, and show fails without it/s,
  );
  expect(output).not.toContain("withheld");
  expect(await receipts("accept")).toContain("now comes from the project");
  expect(read("data/b.csv")).toBe("2\n");
});

test("a new wildcard is not accepted without the output of a failed run", async () => {
  await newPipeline({ more: `echo 2 >data/b.csv; ${startsFirst}`, show: "echo 0" });
  editScripts({ more: "exit 1", show: "cat data/*.csv" });
  expect(await receipts("accept", 1)).toContain("needs data/b.csv, which more failed to produce");
  expect(readResult("show")).toBe("0");
});

test.for([2, ...nightly(1)])(
  "runs that start to read each other, %i at a time, get an order and a note",
  async (width) => {
    vi.mocked(os.availableParallelism).mockReturnValue(width);
    await newPipeline({ b: "echo 2 >data/b.csv", c: "echo 3 >data/c.csv" });
    editScripts({
      b: "cat data/*.csv; echo 2 >data/b.csv",
      c: "cat data/*.csv; echo 3 >data/c.csv",
    });
    expect(await receipts("accept")).toMatch(/[bc] does not see data\/[bc]\.csv/);
    await receipts("rerun --all");
  },
);

test("without the tracer, a post's new output costs the other runs no further execution", async () => {
  await newPipeline({ post: "echo 1" }, untraced);
  const count = `echo >>${inRoot("../executions")}; ${startsFirst}`;
  editScripts({ other: count, every: count });
  await receipts("add other -- sh other.sh");
  await receipts("add every --reads ** -- sh every.sh");
  await receipts("accept");
  editScripts({ post: "echo 2 >new.csv" });
  // Each executes in isolation and in a copy of the project, and `accept` repeats it once.
  for (const [command, executions] of [
    ["accept", 6],
    ["rerun --all", 4],
  ] as const) {
    write("../executions", "");
    await receipts(command);
    expect(read("../executions"), command).toHaveLength(executions);
  }
});
