import { existsSync, rmSync } from "node:fs";
import { expect, test, vi } from "vitest";
import { sha256 } from "../../bytes.ts";
import { runReceipts } from "../../command-line.testing.ts";
import {
  commit,
  editRuns,
  git,
  machines,
  newRepository,
  readAllBelow,
} from "../../git/repository.testing.ts";
import { createProjectReader } from "../../presentation/project-reader.ts";
import { followAdvice } from "../../privacy/advice.testing.ts";
import { artifactsDirectory, inRoot, manifestPath, reportsDirectory, root } from "../../project.ts";
import { runInProject } from "../../runs/discovery/machines.testing.ts";
import { added, read, runNamed, write } from "../../runs/discovery/project.testing.ts";
import { editScripts, newPipeline, readResult, receipts } from "../pipeline.testing.ts";
import { isPublic, newPayroll, row } from "./payroll.testing.ts";

const pay = "echo $((4000 + 711)) >data/pay.csv";

/** Runs the `accept` command that a message advises. */
const follow = (output: string) => receipts(/receipts (accept .*--.*)$/m.exec(output)?.[1] ?? "");

test.for([
  ["an ignored file", "pay.csv", {}, {}],
  ["an ignored list", "dietary-requirements.txt", {}, {}],
  ["a .env file", ".env", {}, {}],
  ["a filtered file", "a.csv", { ".gitattributes": "a.csv filter=crypt\n" }, {}],
  ["a withheld file", "a.csv", {}, { withhold: ["a.csv"] }],
] as const)("every output of a run that reads %s is withheld", async ([, name, files, options]) => {
  newRepository({ ".gitignore": "pay.csv\n*.txt\n", ...files });
  write(name, row);
  await added("copy", `rev ${name} | rev | tee copy.txt`, options);
  await added("next", "cat copy.txt");
  await receipts("accept");
  expect(existsSync(inRoot("accepted"))).toBe(false);
  rmSync(inRoot(name));
  expect(await isPublic(row, "--allow-unavailable")).toBe(false);
});

test.for([
  ["a secret", { "secret-env": ["REGION"] }, false],
  ["a long setting", { env: ["REGION"] }, true],
] as const)("the result of a run with %s is public: %s", async ([, options, expected]) => {
  newRepository({}, { REGION: "north of the river" });
  await added("count", 'echo "$REGION" | wc -w', options);
  await receipts("accept");
  expect(existsSync(inRoot("accepted/count/stdout.txt"))).toBe(expected);
});

test("an ignored lock file or compiled program makes no output private", async () => {
  newRepository({ ".gitignore": "wc\nuv.lock\n", "uv.lock": "1\n" });
  runInProject('cp "$(command -v wc)" wc');
  await added("count", "./wc -l <uv.lock");
  await receipts("accept");
  expect(readResult("count")).toBe("1");
});

test.for([
  ["new data", () => write("pay.csv", `${row}${row}`)],
  ["an edit that adds rows", () => editScripts({ count: "cat pay.csv >count.txt" })],
  ["an edit that empties it", () => editScripts({ count: "head -0 pay.csv >count.txt" })],
  ["a new name", () => editScripts({ count: "cat pay.csv >count-2.txt" })],
] as const)("consent does not cover a result after %s", async ([, change]) => {
  await newPayroll();
  const manifest = read(manifestPath);
  change();
  const output = await receipts("accept", 1);
  expect(output).toContain("count cannot be accepted");
  expect([read(manifestPath), read("accepted/count/count.txt")]).toEqual([manifest, "1\n"]);
  await receipts("accept --preview");
  expect(output + read(`${reportsDirectory}/accepted.md`)).not.toContain(row.trim());
  await follow(output);
  expect(runNamed("count").products).toMatchObject([{ publish: "content" }]);
});

test("an unchanged public result needs no new consent, and a new output beside it needs a decision", async () => {
  await newPayroll();
  editScripts({ count: "wc -l <pay.csv >count.txt; cp pay.csv rows.txt" });
  const output = await receipts("accept", 1);
  expect(output).toMatch(/accept count --publish rows.txt\n.*accept count --withhold rows.txt$/m);
  await receipts("accept count --withhold rows.txt");
  await receipts("accept");
  expect(await isPublic(row)).toBe(false);
});

test("--publish in add is no consent, because accept executes the command again", async () => {
  await newPayroll();
  await receipts("add rows --publish stdout.txt -- cat pay.csv");
  expect(await receipts("accept", 1)).toContain("accept rows --publish stdout.txt");
  expect(await isPublic(row)).toBe(false);
});

test.for(machines)(
  "a wildcard's new withheld output stops its run and their readers until the author consents, %s",
  async ([, variables]) => {
    const scripts = { join: "cat data/*.csv >all.csv", show: "cat all.csv", pay: "echo 0" };
    await newPipeline(scripts, variables);
    editScripts({ pay });
    for (const command of ["accept --withhold data/pay.csv", "accept", "accept show"]) {
      const output = await receipts(command, 1);
      expect(output).toMatch(/receipts accept join --publish all\.csv$/m);
      expect(output).not.toMatch(/\b4711\b/);
      expect([readResult("show"), read("all.csv")]).toEqual(["1", "1\n"]);
    }
    await receipts("accept join --publish all.csv");
    await receipts("accept");
    expect(readResult("show")).toBe("1 4711");
  },
);

test("a run is refused if it reads a new private output of one that is not named", async () => {
  newRepository({ ".gitignore": "pay.csv\nb.csv\n", "pay.csv": row, "make.sh": "echo 1 >b.csv" });
  await added("make", ["sh", "make.sh"]);
  await added("show", "cat b.csv");
  editScripts({ make: "cp pay.csv b.csv" });
  expect(await receipts("accept show", 1)).toContain("a new private output of make");
  await receipts("accept");
  expect(await isPublic(row)).toBe(false);
});

test("the copy of a withheld output that its removed run leaves behind still needs consent", async () => {
  await newPipeline({ show: "cat data/*.csv", pay: "echo 0" });
  editScripts({ pay });
  await receipts("accept pay --withhold data/pay.csv");
  await receipts("remove pay");
  expect(await receipts("accept show", 1)).toContain("reads the private data/pay.csv");
  expect(readResult("show")).toBe("1");
});

test("--withhold of an input is refused with a command that withholds all that depends on it", async () => {
  await newPipeline({ copy: "cp data/a.csv b.csv", show: "cat b.csv" });
  const output = await receipts("accept --withhold data/a.csv", 2);
  await followAdvice(output);
  expect(existsSync(inRoot("accepted/copy")) || existsSync(inRoot("accepted/show"))).toBe(false);
});

test("the results of an input that git starts to ignore need consent once", async () => {
  await newPipeline({ show: "cat data/a.csv" });
  runInProject("echo data/ >>.gitignore; git rm -q --cached data/a.csv");
  const refusal = /show reads the private .*/.exec(await receipts("publish ../site", 1))?.[0] ?? "";
  expect(existsSync(inRoot("../site"))).toBe(false);
  expect(await receipts("rerun", 1)).toContain(refusal);
  expect(await receipts("accept", 1)).toContain(refusal);
  await follow(refusal);
  await receipts("accept");
  await receipts("publish ../site");
});

test.for([
  "accept count --publish stdout.txt",
  "add size -- wc -c data/a.csv",
  "add show -- sh show.sh",
])(
  "%s does not settle the other results of an input that git starts to ignore",
  async (command) => {
    await newPipeline({ show: "cat data/a.csv", count: "wc -l data/a.csv" });
    runInProject("echo data/ >>.gitignore; git rm -q --cached data/a.csv");
    await follow(await receipts(command, 2));
    expect(existsSync(inRoot("accepted/show"))).toBe(false);
    await receipts("publish ../site");
  },
);

test.for(["cat pay.csv", "true"])(
  "a public text is not withdrawn when its script gains a private output and runs %s",
  async (step) => {
    await newPipeline({ show: "echo hi" });
    write("pay.csv", row);
    editScripts({ show: `echo hi; ${step}; cp pay.csv pay-2.csv` });
    expect(await receipts("accept", 1)).toMatch(
      /accept show --publish stdout.txt --withhold pay-2.csv$/m,
    );
    expect(readResult("show")).toBe("hi");
    await receipts("accept show --withhold stdout.txt");
  },
);

test.for([
  ["private data and the result", 1, () => write("pay.csv", row.repeat(3))],
  ["only private data", 0, () => write("pay.csv", "a\nb\n")],
  ["only the script", 0, () => editScripts({ count: "wc -c <pay.csv >count.txt" })],
] as const)("--publish after a review and a change of %s exits with %i", async ([, code, edit]) => {
  await newPayroll();
  write("pay.csv", row.repeat(2));
  await receipts("accept", 1);
  edit();
  await receipts("accept --publish count.txt", code);
  expect(read("accepted/count/count.txt") === "1\n").toBe(code === 1);
  await receipts("accept --publish count.txt");
});

test("a job that passes --publish every time is not refused, even if its commits are dropped", async () => {
  await newPayroll();
  for (const count of [2, 3, 4]) {
    write("pay.csv", row.repeat(count));
    await receipts("accept --publish count.txt");
    await receipts("rerun --all");
    if (count === 3) git("reset", "--quiet", "--hard");
  }
});

test("no report has the digest of a result that lacks consent", async () => {
  await newPayroll();
  await added("next", "tee next.txt <count.txt");
  await receipts("accept");
  write("pay.csv", row.repeat(2));
  const output = await receipts("rerun", 1);
  const digest = sha256(Buffer.from("2\n")).slice(0, 12);
  expect(output + read(`${artifactsDirectory}/rerun.json`)).not.toContain(digest);
});

test("add and accept refuse a command with a secret of the .env file that it reads", async () => {
  const token = "tok_9f8e7d6c5b4a3210";
  newRepository({ ".gitignore": ".env\n", ".env": `API_TOKEN=${token}\n`, "job.sh": "true" });
  await receipts(`add job -- sh job.sh ${token}`);
  editScripts({ job: ". ./.env" });
  expect(await receipts("accept", 1)).toContain("the value of API_TOKEN from .env");
  expect(await receipts(`add job -- sh job.sh ${token}`, 2)).toContain("API_TOKEN");
  await receipts("add job -- sh job.sh");
});

test("a page and accept name the withheld output that is to be published", async () => {
  await newPayroll();
  await added("rows", "cp pay.csv rows.txt");
  await receipts("accept");
  const reader = createProjectReader({ root, artifacts: artifactsDirectory });
  expect(() => reader.readBytes("artifacts/rows/rows.txt")).toThrow("rows --publish rows.txt");
  const output = await receipts("accept rows --publish rows.txt");
  expect(output).toContain("Now public: rows.txt");
  expect(output).not.toMatch(/\(withheld\)|unchanged/);
});

test.for([
  ["index.md", "![](a.svg)", 2],
  ["index.html", '<img alt="" src="/blog/a.svg">', 2],
  ["index.html", '<!-- <img alt="" src="a.svg"> -->', 0],
  ["index.md", "`![](a.svg)` ![](https://example.org/a.svg)", 0],
] as const)(
  "if a.svg is withheld, publishing %s with %s exits with %i",
  async ([page, text, code]) => {
    await newPayroll();
    write(".git/info/exclude", "/a.svg\n");
    await added("chart", "cp pay.csv a.svg");
    await receipts("accept");
    write(`site/${page}`, text);
    const output = await receipts("publish site", code);
    expect(output.includes("accept chart --publish a.svg")).toBe(code !== 0);
  },
);

test("publish does not advise an accept that needs a missing private input", async () => {
  newRepository({ ".gitignore": "/*.csv\n", "pay.csv": row });
  await added("rows", "cp pay.csv rows.csv; wc -l <pay.csv >count.csv");
  await receipts("accept --publish count.csv");
  runInProject("rm -f *.csv");
  const output = await receipts("publish ../site --allow-unavailable");
  expect(output).not.toMatch(/accept rows$|lacks.*rows.csv/m);
});

test("a result that an earlier release published stays public until it changes", async () => {
  await newPayroll();
  const withoutSetting = <File extends { publish?: unknown }>({ publish: _, ...file }: File) =>
    file;
  await editRuns((run) => ({
    ...run,
    materials: run.materials.map(withoutSetting),
    products: run.products.map(withoutSetting),
  }));
  write(manifestPath, read(manifestPath).replace(/manifest\/\d+/, "manifest/7"));
  await receipts("accept");
  expect(read("accepted/count/count.txt")).toBe("1\n");
  write("pay.csv", `${row}${row}`);
  await receipts("accept", 1);
});

test("an accepted output that 0.17.0 withheld without a mark stays withheld", async () => {
  newRepository({ ".gitignore": "/copy.txt\n", "a.csv": row });
  await added("copy", "tee copy.txt <a.csv");
  await receipts("accept");
  runInProject("echo /a.csv >>.gitignore; git rm -q --cached a.csv");
  await receipts("publish ../site");
  expect(readAllBelow(inRoot("../site"))).not.toContain(row);
});

test("publishing an input leaves its outputs withheld, and names them", async () => {
  await newPayroll();
  await added("rows", "tee rows.txt <pay.csv");
  await receipts("accept");
  await follow(await receipts("accept --publish pay.csv"));
  expect(read("accepted/rows/stdout.txt")).toBe(row);
});

test.for(["open", "open/*.csv"])(
  "--publish %s declares the present ignored files public, once",
  async (pattern) => {
    newRepository({
      ".gitignore": "open/\n",
      "open/a.csv": "1\n",
      "open/b.csv": "2\n",
      "sum.sh": "cat open/*.csv",
    });
    await receipts("add sum --publish sum.sh -- sh sum.sh");
    await receipts(`accept --publish ${pattern}`);
    write("open/b.csv", "3\n");
    await receipts("accept");
    expect(readResult("sum")).toBe("1 3");
    write("open/c.csv", "4\n");
    expect(await receipts("accept", 1)).toContain("the private open/c.csv");
    await receipts(`accept --publish ${pattern}`);
    expect(readResult("sum")).toBe("1 3 4");
  },
);

test("a pattern publishes neither a .env file nor an output that was left withheld", async () => {
  await newPayroll();
  editScripts({ count: "wc -l <pay.csv >count.txt; cat pay.csv a.env >rows.txt" });
  write("a.env", "A=1\n");
  await receipts("accept --withhold rows.txt");
  write("pay.csv", `${row}${row}`);
  await receipts("accept --publish *.txt --publish *.env");
  expect(read("accepted/count/count.txt")).toBe("2\n");
  rmSync(inRoot("a.env"));
  for (const text of [row, "A=1"]) expect(await isPublic(text, "--allow-unavailable")).toBe(false);
});

test("accept refuses an accepted withheld output that git would commit, until its copy is deleted", async () => {
  await newPayroll();
  await added("rows", "cp pay.csv rows.txt");
  await receipts("accept");
  write(".gitignore", read(".gitignore").replace("/rows.txt\n", ""));
  write("rows.txt", row);
  expect(await receipts("accept", 2)).toContain("git would commit the withheld rows.txt");
  rmSync(inRoot("rows.txt"));
  await receipts("accept");
});

test("an output that is named after a private row is refused by add and by accept", async () => {
  await newPayroll();
  editScripts({ count: 'wc -l <pay.csv >count.txt; echo 1 >"$(cut -d, -f1 pay.csv).txt"' });
  expect(await receipts("add letters -- sh count.sh", 2)).toContain("after private data");
  expect(await receipts("accept", 1)).toContain("after private data");
  expect(read(manifestPath)).not.toContain("Annika");
});

test("an output that is named after the last row of a large private file is refused", async () => {
  await newPayroll();
  write("pay.csv", `${"0,1\n".repeat(2 ** 22)}${row}`);
  write("last.sh", 'echo 1 >"$(tail -n 1 pay.csv | cut -d, -f1).txt"');
  expect(await receipts("add letters -- sh last.sh", 2)).toContain("after private data");
});

test.for([
  ["--secret-env", "tk_8c1f3e5a9b7d2046", "test -n x$TOKEN"],
  ["--secret-env", "4821", "test -n $TOKEN"],
  ["--env", "tk_8c1f3e5a9b7d2046", "test -n $TOKEN"],
] as const)(
  "add %s refuses a command that contains the value %s",
  async ([flag, value, script]) => {
    newRepository({});
    vi.stubEnv("TOKEN", value);
    const add = (text: string) =>
      runReceipts(root, ["add", "a", flag, "TOKEN", "--", "sh", "-c", text]);
    expect(await add(script.replace("$TOKEN", value))).toMatchObject({ status: 2 });
    expect(await add(script)).toMatchObject({ status: 0 });
    commit();
    expect(await isPublic(value)).toBe(false);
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

test("no advised command publishes a private input", async () => {
  await newPayroll();
  const outputs = [await receipts("add size -- wc -c pay.csv"), await receipts("accept")];
  write("pay.csv", row.repeat(2));
  outputs.push(await receipts("rerun", 1), await receipts("accept count", 1));
  expect(outputs.join()).not.toContain("--publish pay.csv");
  expect(outputs.at(-1)).not.toContain("accepted.html");
});

test("accept requires the ignore rule of a new withheld output that does not exist yet", async () => {
  await newPayroll();
  await added("copy", "cp pay.csv copy.txt");
  const output = await receipts("accept", 2);
  runInProject(
    /would commit the withheld copy\.txt.*accept again: (.*)/.exec(output)?.[1] ?? "false",
  );
  await receipts("accept");
  runInProject("cp pay.csv copy.txt");
  expect(await isPublic(row)).toBe(false);
});

test.for([
  ["an accepted private input", row, row],
  ["a private input that has changed since", "Bo,1\n", "Bo,1\n"],
  ["a withheld output", row, row + row],
] as const)("a public input that becomes a copy of %s is refused", async ([, pay, sample]) => {
  await newPayroll();
  write("sample.csv", "Al,1\n");
  await receipts("add twice -- cat pay.csv pay.csv");
  await receipts("add demo --publish sample.csv -- wc -l sample.csv");
  await receipts("accept");
  write("pay.csv", pay);
  write("sample.csv", sample);
  expect(await receipts("accept demo", 1)).toContain("sample.csv, which now has the content of");
  await receipts("accept demo --publish sample.csv");
});
