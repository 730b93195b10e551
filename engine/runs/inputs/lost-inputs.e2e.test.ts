import { existsSync } from "node:fs";
import { expect, test } from "vitest";
import { receipts, untraced } from "../../accept/pipeline.testing.ts";
import { commit, newRepository, readAllBelow } from "../../git/repository.testing.ts";
import { followAdvice } from "../../privacy/advice.testing.ts";
import { inRoot } from "../../project.ts";
import { runInProject } from "../discovery/machines.testing.ts";
import {
  added,
  addOutput,
  read,
  runNamed,
  shareProject,
  write,
} from "../discovery/project.testing.ts";

// Each command exits with 0 without its data, as it would in a clone.

const count = (files: string, id: string) => `cat ${files} | wc -l > ${id}.txt`;

/** Only the first reader of `data/a.csv` has its setting, and that run is recorded. */
const acceptReaders = shareProject(async () => {
  newRepository({
    ".gitignore": "data/a.csv\n",
    "data/a.csv": "PRIVATE\n",
    "data/b.csv": "2\n3\n",
    "edited.sh": count("data/a.csv", "edited"),
  });
  await added("first", count("data/a.csv", "first"), { recorded: true });
  await added("named", count("data/a.csv", "named"));
  await added("edited", ["sh", "edited.sh"], { publish: ["edited.sh"] });
  await added("glob", count("data/*.csv", "glob"));
  await added("second", count("data/a.csv", "second"), {
    recorded: true,
  });
  await receipts("accept --publish *.txt --publish data/b.csv");
});

test("a missing withheld input stops each reader, also after an edit or behind a wildcard", async () => {
  await acceptReaders();
  const accepted = readAllBelow(inRoot("accepted"));
  runInProject("rm data/a.csv");
  await receipts("publish ../site --allow-unavailable");
  expect(read("../site/artifacts/glob/glob.txt")).toBe("3\n");
  runInProject("echo '# A comment.' >> edited.sh");
  const output = await receipts("accept", 1);
  for (const id of ["named", "edited", "glob"])
    expect(output).toContain(`${id} needs the withheld input data/a.csv`);
  expect(await receipts("accept second --record", 2)).toContain("needs the withheld input");
  expect(readAllBelow(inRoot("accepted"))).toBe(accepted);
});

test("a reader is accepted after one add, and its renamed file stays withheld", async () => {
  await acceptReaders();
  runInProject("mv data/a.csv rows.json; echo MORE >> rows.json");
  write("edited.sh", count("rows.json", "edited"));
  expect(await receipts("accept edited", 1)).toContain("repeat `receipts add edited`");
  await added("edited", ["sh", "edited.sh"]);
  await receipts("accept edited --publish edited.txt");
  expect(read("accepted/edited/edited.txt")).toBe("2\n");
  expect(runNamed("edited").materials.at(-1)).toMatchObject({ name: "rows.json", publish: "name" });
});

test("add refuses to replace a run whose withheld input is missing, and warns if the command no longer looks for it", async () => {
  await acceptReaders();
  const addAgain = (id: string, files: string) => addOutput(id, count(files, id));
  expect(await addAgain("named", "data/a.csv")).not.toContain("warning");
  runInProject("rm data/a.csv");
  const refusal = "looks for the withheld data/a.csv";
  await expect(addAgain("named", "data/a.csv")).rejects.toThrow(refusal);
  expect(await addAgain("named", "data/b.csv")).toContain(
    "warning: named no longer reads data/a.csv",
  );
  const report = await addAgain("glob", "data/*.csv").catch(String);
  expect(report).toContain(refusal);
  await followAdvice(report, "gone for good");
  await addAgain("glob", "data/*.csv");
});

test("a recording does not execute without its withheld input", async () => {
  newRepository({ ".gitignore": "a.csv\n", "a.csv": "1\n" });
  await added("rows", "cat a.csv || { echo execu''ted >&2; exit 1; }", { recorded: true });
  await receipts("accept");
  runInProject("rm a.csv");
  const output = await receipts("accept rows --record", 2);
  expect(output).toContain("needs the withheld input a.csv");
  expect(output).not.toContain("executed");
});

// biome-ignore format: one case per line
test.for([
  ["git ignores only after add", "", {}, {}, "withheld input"],
  ["is ignored and public", "a.csv", { publish: ["a.csv"] }, {}, "input"],
  ["a run with the glob ** reads", "a.csv", { reads: ["**"] }, {}, "withheld input"],
  ["an untraced run with the glob ** reads", "a.csv", {}, untraced, "withheld input"],
] as const)("a missing file that %s stops its run", async ([, rules, options, variables, kind]) => {
  newRepository({ ".gitignore": rules, "flag.txt": "1\n" }, variables);
  commit();
  write("a.csv", "1\n2\n");
  const { globs = [] } = await added("rows", `test -s flag.txt && ${count("a.csv", "rows")}`, options);
  expect(globs.includes("**")).toBe("reads" in options || variables === untraced);
  write(".gitignore", "a.csv\n");
  await receipts("accept --publish rows.txt");
  runInProject("rm a.csv");
  expect(await receipts("accept", 1)).toContain(`rows needs the ${kind} a.csv, which is missing`);
  expect(read("accepted/rows/rows.txt")).toBe("2\n");
});

test("a job may prune its public downloads, but a clone without any of them is refused", async () => {
  newRepository({ ".gitignore": "data/\n", "data/1.csv": "1\n", "data/2.csv": "2\n3\n" });
  await added("rows", count("data/*.csv", "rows"), { publish: ["data/1.csv", "data/2.csv"] });
  await receipts("accept");
  runInProject("rm data/1.csv");
  await receipts("accept");
  expect(read("accepted/rows/rows.txt")).toBe("2\n");
  runInProject("rm data/2.csv");
  const refusal = await receipts("accept", 1);
  expect(refusal).toContain("rows needs the input data/2.csv");
  expect(refusal).not.toContain("--reads");
  await receipts("publish ../site --allow-unavailable", 1);
  expect(existsSync(inRoot("../site/deploy-manifest.json"))).toBe(false);
});

test("a job that names its newest download may prune the others only once it declares a wildcard", async () => {
  newRepository({ ".gitignore": "data/\n", "data/1.csv": "1\n", day: "1" });
  const command = count("data/$(cat day).csv", "rows");
  await added("rows", command, { publish: ["data/1.csv"] });
  await receipts("accept");
  runInProject("rm data/1.csv; seq 2 > data/2.csv; echo 2 > day");
  expect(await receipts("accept --publish data/2.csv", 2)).toContain("accept without the flag");
  expect(await receipts("accept", 1)).toMatch(/rows needs the input data\/1\.csv.*pass --reads/);
  expect(read("accepted/rows/rows.txt")).toBe("1\n");
  await added("rows", command, { reads: ["data/*.csv"], publish: ["data/2.csv"] });
  await receipts("accept");
  runInProject("rm data/2.csv; seq 3 > data/3.csv; echo 3 > day");
  await receipts("accept --publish data/3.csv");
  expect(read("accepted/rows/rows.txt")).toBe("3\n");
});

test("a run with the glob ** passes without a file that git has stopped tracking", async () => {
  newRepository({ "scratch.txt": "1\n" });
  commit();
  await added("one", "echo 1", { reads: ["**"] });
  await receipts("accept");
  runInProject("git rm -q scratch.txt; echo scratch.txt > .gitignore");
  await receipts("rerun");
});
