import { existsSync, renameSync, rmSync } from "node:fs";
import { expect, test, vi } from "vitest";
import { isPublic, newPayroll, row } from "../accept/decision/payroll.testing.ts";
import { readResult, receipts } from "../accept/pipeline.testing.ts";
import { runReceipts } from "../command-line.testing.ts";
import { commit, editRuns, git, newRepository } from "../git/repository.testing.ts";
import { inRoot, manifestPath, root } from "../project.ts";
import { runInProject } from "../runs/discovery/machines.testing.ts";
import { read, runNamed, shareProject, write } from "../runs/discovery/project.testing.ts";
import { followAdvice } from "./advice.testing.ts";
import { createDecisionTest } from "./new-inputs.ts";

const town = "Ashby,1250\n";

test("a private file that is renamed, edited and tracked stays private after its run is removed", async () => {
  await newPayroll();
  await receipts("remove count");
  renameSync(inRoot("pay.csv"), inRoot("people.bak"));
  write("people.bak", `${row}Bo,1\n`);
  git("add", "--all");
  expect(await receipts("add people -- cat people.bak")).toContain("--withhold people.bak");
  await followAdvice(await receipts("accept", 1), "If it is private");
  expect(await isPublic(row)).toBe(false);
  expect(existsSync(inRoot("../site/deploy-manifest.json"))).toBe(true);
});

test.for([
  ["a withheld requirements.txt", "-- wc -l requirements.txt", "py/requirements.txt"],
  ["a withheld standard output", `--withhold stdout.txt -- echo ${row.trim()}`, "saved.txt"],
] as const)("a copy of %s needs a decision in any project", async ([, command, copy]) => {
  newRepository({ ".gitignore": "/requirements.txt\n", "requirements.txt": row });
  await receipts(`add first ${command}`);
  await receipts("accept");
  write(copy, row);
  await receipts(`add copy -- wc -l ${copy}`);
  expect(await receipts("accept", 1)).toContain(`--withhold ${copy}`);
  await receipts("publish ../site", 1);
  await receipts(`accept copy --withhold ${copy}`);
  await receipts("publish ../site");
  expect(existsSync(inRoot(`../site/sources/${copy}`))).toBe(false);
  await receipts(`accept copy --publish ${copy}`);
  await receipts("accept copy");
});

test("one decision publishes a new input, also after an edit, another add and a move, until git ignores it", async () => {
  await newPayroll();
  write("old/towns.csv", town);
  await followAdvice(await receipts("add towns -- cat old/towns.csv"), "If it is public");
  write("old/towns.csv", `${town}Brill,340\n`);
  await receipts("add towns -- sort old/towns.csv");
  await receipts("accept");
  expect(readResult("towns")).toBe("Ashby,1250 Brill,340");
  git("add", "--all");
  git("mv", "old", "new");
  await followAdvice(await receipts("rerun", 1), "To repair the run");
  await receipts("accept");
  git("rm", "--cached", "--force", "new/towns.csv");
  write("new/.gitignore", "towns.csv\n");
  await followAdvice(await receipts("publish ../site", 1), "towns reads the private new/towns.csv");
  await receipts("publish ../site");
  expect(existsSync(inRoot("../site/sources/new/towns.csv"))).toBe(false);
});

test.for([
  ["If it is public", true],
  ["If it is private", false],
] as const)(
  "a public run's new match stops accept, and the advice %j works",
  async ([label, isOpen]) => {
    await newPayroll();
    write("data/a.csv", town);
    await receipts("add all --reads data/*.csv --publish data -- grep -r , data");
    await receipts("accept");
    write("data/b.csv", "Brill,340\n");
    const advice = await receipts("rerun", 1);
    expect(await receipts("accept", 1)).toContain("all reads the new data/b.csv");
    await followAdvice(advice, label);
    await receipts("publish ../site");
    const files = ["../site/sources/data/b.csv", "accepted/all/stdout.txt"];
    expect(files.map((name) => existsSync(inRoot(name)))).toEqual([isOpen, isOpen]);
  },
);

/** Adds a public run with the inferred glob `data/*.csv`. */
const newTowns = shareProject(async () => {
  await newPayroll();
  write("data/towns-1.csv", town);
  write("data/towns-2.csv", town);
  write("towns.sh", "cat data/towns-*.csv | wc -l >towns.txt");
  await receipts(
    "add towns --publish data/towns-1.csv --publish data/towns-2.csv --publish towns.sh -- sh towns.sh",
  );
  await receipts("accept");
  write("towns.txt", "2\n");
  commit();
});

test.for([
  ["If it is public", true],
  ["If it is private", false],
] as const)(
  "a renamed input stops accept despite an unchanged result, and %j works",
  async ([label, isOpen]) => {
    await newTowns();
    git("mv", "data/towns-2.csv", "data/towns-3.csv");
    await followAdvice(await receipts("accept towns", 1), label);
    await receipts("publish ../site");
    expect(existsSync(inRoot("../site/sources/data/towns-3.csv"))).toBe(isOpen);
    expect(read("accepted/towns/towns.txt")).toBe("2\n");
  },
);

test("a new match that the command skips is no input, and a later one that it reads needs a decision", async () => {
  await newTowns();
  write("data/rain.csv", row);
  await followAdvice(await receipts("rerun towns", 1), "To accept this change");
  expect(read(manifestPath)).not.toContain("rain.csv");
  await receipts("rerun");
  write("data/towns-3.csv", town);
  expect(await receipts("accept towns", 1)).toContain("towns reads the new data/towns-3.csv.");
});

test("a skipped match whose name changes the result needs a decision", async () => {
  await newTowns();
  write("towns.sh", "cat data/towns-*.csv | wc -l >towns.txt; echo data/*");
  write("data/rain.csv", row);
  expect(await receipts("accept towns", 1)).toContain("towns reads the new data/rain.csv.");
});

test("the command for a private input keeps it and its tracked result out of git", async () => {
  await newTowns();
  write(".gitignore", read(".gitignore").trimEnd());
  write("data/towns-[3] b.csv", row);
  await followAdvice(await receipts("accept towns", 1), "If it is private");
  git("add", "--all");
  expect(git("ls-files")).not.toMatch(/towns\.txt|b\.csv|pay\.csv|\.receipts/);
});

test("accept names a newly withheld input that git would commit, and its command prevents that", async () => {
  await newTowns();
  write("data/towns-3.csv", "");
  const output = await receipts("accept towns --withhold data/towns-3.csv");
  runInProject(/would commit the withheld data\/towns-3.*run: (.*)/.exec(output)?.[1] ?? "false");
  expect(git("status", "--short")).not.toContain("towns-3");
  expect(await receipts("accept towns")).not.toContain("would commit");
});

test("add replaces a run whose withheld match is gone, if its result is unchanged", async () => {
  await newTowns();
  write("data/towns-3.csv", "");
  await receipts("accept towns --withhold data/towns-3.csv");
  rmSync(inRoot("data/towns-3.csv"));
  expect(await receipts("accept towns", 1)).toContain("repeat `receipts add towns`");
  await receipts("add towns -- sh towns.sh");
  await receipts("accept towns");
});

test("a recording with a new match that it skips is not refused as an old build", async () => {
  await newTowns();
  await receipts("accept towns --as recorded");
  write("data/rain.csv", town);
  await followAdvice(await receipts("accept towns --record --preview"), "If it is public");
  await receipts("rerun");
});

test("add refuses an output that is named after a new input, until that is published", async () => {
  await newPayroll();
  write("towns.txt", "Ashby\n");
  write("each.sh", "wc -l <pay.csv >$(cat towns.txt).txt");
  expect(await receipts("add each --publish each.sh -- sh each.sh", 2)).toContain(
    "pass --publish towns.txt.",
  );
  await receipts("add each --publish towns.txt -- sh each.sh");
});

test("a project remembers an input that became private just before its run was removed", async () => {
  newRepository({});
  write("staff.csv", row);
  await receipts("add count -- wc -l staff.csv");
  write(".gitignore", ".receipts/\nstaff.csv\n");
  await receipts("remove count");
  expect(createDecisionTest([], root)("people.csv")).toBe(true);
});

// biome-ignore format: one case per line
test.for([
  [[], "towns.csv", false],
  [["package-lock.json"], "towns.csv", false],
  [["pay.csv"], "towns.csv", true],
  [["pay.csv"], "dump.sql", true],
  [["pay.csv"], "pay.block.csv", true],
  [["pay.csv"], "plot.R", true],
  [["pay.csv"], "requirements.txt", false],
  [["pay.csv"], "uv.lock", false],
  [["pay.csv"], "dietary-requirements.txt", true],
  [["pay.csv"], "salaries.lock", true],
  [["names.py"], "post/post.cells.py", false],
] as const)("beside the withheld %j, the new %s needs a decision: %s", async ([names, name, expected]) => {
  await newPayroll();
  const materials = names.map((each) => ({ name: each, publish: "name" as const }));
  expect(createDecisionTest([{ ...runNamed("count"), materials }], root)(name)).toBe(expected);
});

test("a directory of --publish skips and names its ignored and withheld files, unless it has no others", async () => {
  const files = {
    "data/a.csv": town,
    "data/b.csv": "b\n",
    "data/pay.csv": row,
    "raw/c.csv": "c\n",
  };
  newRepository({ ".gitignore": "pay.csv\nraw\n", ...files });
  await receipts(`add size --withhold data/b.csv -- wc ${Object.keys(files).join(" ")}`);
  const output = await receipts("accept --publish data --publish raw");
  expect(output).toContain("--publish skipped the private data/b.csv, data/pay.csv.");
  await receipts("publish ../site");
  const published = Object.keys(files).filter((it) => existsSync(inRoot("../site/sources", it)));
  expect(published).toEqual(["data/a.csv", "raw/c.csv"]);
});

test("publish fails when git starts to ignore the input of a run that is declared by hand", async () => {
  newRepository({});
  write("staff.csv", row);
  await receipts("add last -- tail staff.csv");
  await editRuns(({ id, title, directory, command, exitCode, materials }) => ({
    ...{ id, title, directory, command, exitCode, materials },
    ...{ products: [], requires: [], pages: [] },
    byproducts: [{ name: "stdout" }, { name: "stderr" }],
  }));
  await receipts("accept");
  write(".gitignore", ".receipts/\nstaff.csv\n");
  const { status, output } = await runReceipts(root, ["publish", "../site"]);
  expect([status, existsSync(inRoot("../site"))]).toEqual([1, false]);
  await followAdvice(output, "last reads the private staff.csv");
  await receipts("publish ../site");
});

test("a directory of --publish skips an output that was withheld", async () => {
  await newPayroll();
  write("data/a.csv", town);
  write("rank.sh", "wc -l data/a.csv; sort pay.csv >data/ranked.txt");
  write(".gitignore", `${read(".gitignore")}ranked.txt\n`);
  await receipts("add rank -- sh rank.sh");
  await receipts("accept rank --publish data/a.csv --withhold data/ranked.txt");
  write(".gitignore", read(".gitignore").replace("ranked.txt\n", ""));
  rmSync(inRoot("data/ranked.txt"));
  expect(await receipts("accept rank --publish data")).toContain("skipped the private data/ranked");
  expect(existsSync(inRoot("accepted/rank/data/ranked.txt"))).toBe(false);
});

test.for([
  ["a script", "pay.js", row],
  ["a compiled program", "pay", `\x7fELF${row}`],
] as const)(
  "a new input is withheld until it is decided, even if it is %s",
  async ([, name, content]) => {
    await newPayroll();
    write(name, content);
    await receipts(`add size -- wc -l pay.csv ${name}`);
    await receipts("accept size --publish stdout.txt");
    await receipts("publish ../site");
    expect(existsSync(inRoot("../site/sources", name))).toBe(false);
  },
);

// biome-ignore format: one case per line
test.for([
  ["undecided", "pay.csv", ""],
  ["ignored", "data/codes.txt", " --publish data"],
] as const)("a job that publishes its result stops at a new %s input", async ([kind, other, flags]) => {
  await newPayroll();
  if (kind === "ignored") write(".gitignore", `${read(".gitignore")}data/*.csv\n`);
  for (const name of ["data/1.csv", "data/codes.txt"]) write(name, town);
  write("job.sh", `cat ${other} data/*.csv | wc -l`);
  await receipts("add job --reads data/*.csv --publish job.sh --publish data/1.csv -- sh job.sh");
  const job = `accept job --publish stdout.txt${flags}`;
  await receipts(job);
  write("data/2.csv", "Brill,340\n");
  await followAdvice(await receipts(job, 1), "If it is public");
  await receipts("publish ../site");
  expect(existsSync(inRoot("../site/sources/data/2.csv"))).toBe(true);
});

test("publish fails where git refuses the repository", async () => {
  await newPayroll();
  vi.stubEnv("GIT_TEST_ASSUME_DIFFERENT_OWNER", "1");
  expect(await receipts("publish ../site", 1)).toContain("as the project's owner");
});

test("a job that publishes its result withholds next month's private file without a flag", async () => {
  newRepository({ "pay/jan.csv": row, "count.sh": "cat pay/*.csv | wc -l" });
  await receipts(
    "add count --reads pay/*.csv --publish count.sh --withhold pay/jan.csv -- sh count.sh",
  );
  await receipts("accept count --publish stdout.txt");
  write("pay/feb.csv", "Bo,1\n");
  expect(await receipts("accept count --publish stdout.txt")).toContain("pay/feb.csv is withheld");
});

test("a directory of --publish with only private matches publishes its outputs, and skips its inputs", async () => {
  newRepository({ ".gitignore": "data/pay.csv\n", "data/pay.csv": row });
  write("count.sh", "wc -l <data/pay.csv >data/count.txt");
  await receipts("add count -- sh count.sh");
  expect(await receipts("accept count --publish data")).toContain("skipped the private data/pay");
  expect(existsSync(inRoot("accepted/count/data/count.txt"))).toBe(true);
});

test("a removed run's ignored file needs a decision after it gets a script's name", async () => {
  await newPayroll();
  await receipts("remove count");
  renameSync(inRoot("pay.csv"), inRoot("pay.js"));
  await receipts("add size -- wc -l pay.js");
  await followAdvice(await receipts("accept", 1), "If it is private");
  expect(await isPublic(row)).toBe(false);
});
