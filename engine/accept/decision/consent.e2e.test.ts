import { existsSync, rmSync } from "node:fs";
import { expect, test, vi } from "vitest";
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
import { rerunForPreview } from "../../preview.ts";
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
  ["a .env file", ".env", {}, {}],
  ["a filtered file", "a.csv", { ".gitattributes": "a.csv filter=crypt\n" }, {}],
  ["a withheld file", "a.csv", {}, { withhold: ["a.csv"] }],
] as const)("every output of a run that reads %s is withheld", async ([, name, files, options]) => {
  newRepository({ ".gitignore": "pay.csv\n", ...files });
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

test("an unchanged public result needs no new consent, and a new output beside it is withheld", async () => {
  await newPayroll();
  editScripts({ count: "wc -l <pay.csv >count.txt; cp pay.csv rows.txt" });
  expect(await receipts("accept")).toContain("--publish rows.txt");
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
  newRepository({ ".gitignore": "pay.csv\n", "pay.csv": row, "make.sh": "echo 1 >b.csv" });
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
  git("rm", "--quiet", "b.csv");
  await follow(output);
  expect(existsSync(inRoot("accepted/copy")) || existsSync(inRoot("accepted/show"))).toBe(false);
});

test("the results of an input that git starts to ignore need consent once", async () => {
  await newPipeline({ show: "cat data/a.csv" });
  runInProject("echo data/ >>.gitignore; git rm -q --cached data/a.csv");
  await follow(await receipts("accept", 1));
  await receipts("accept");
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
  await added("rows", "cat pay.csv");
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
    await receipts("add sum -- sh sum.sh");
    await receipts(`accept --publish ${pattern}`);
    write("open/b.csv", "3\n");
    await receipts("accept");
    expect(readResult("sum")).toBe("1 3");
    write("open/c.csv", "4\n");
    await receipts("accept", 1);
    await receipts(`accept --publish ${pattern}`);
    expect(readResult("sum")).toBe("1 3 4");
  },
);

test("a pattern publishes neither a .env file nor an output that was left withheld", async () => {
  await newPayroll();
  editScripts({ count: "wc -l <pay.csv >count.txt; cat pay.csv a.env >rows.txt" });
  write("a.env", "A=1\n");
  await receipts("accept");
  write("pay.csv", `${row}${row}`);
  await receipts("accept --publish *.txt --publish *.env");
  expect(read("accepted/count/count.txt")).toBe("2\n");
  rmSync(inRoot("a.env"));
  for (const text of [row, "A=1"]) expect(await isPublic(text, "--allow-unavailable")).toBe(false);
});

test("accept refuses a withheld output that git would commit, also after it was accepted", async () => {
  await newPayroll();
  await added("rows", "cp pay.csv rows.txt");
  for (const _ of ["new", "accepted"]) {
    write("rows.txt", row);
    expect(await receipts("accept", 2)).toContain("git would commit the withheld rows.txt");
    rmSync(inRoot("rows.txt"));
    await receipts("accept");
  }
});

test("an output that is named after a private row is refused by add and by accept", async () => {
  await newPayroll();
  editScripts({ count: 'wc -l <pay.csv >count.txt; echo 1 >"$(cut -d, -f1 pay.csv).txt"' });
  expect(await receipts("add letters -- sh count.sh", 2)).toContain("after private data");
  expect(await receipts("accept", 1)).toContain("after private data");
  expect(read(manifestPath)).not.toContain("Annika");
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

test("the development server shows a draft's private cells, and accept publishes them only with consent", async () => {
  await newPayroll();
  write("receipts.config.mjs", 'export const codeBlocks = ["posts"];');
  write("posts/a.mdx", "---\nreceipt: pay\ndraft: true\n---\n\n```{sh}\ncat ../pay.csv\n```\n");
  const { manifest } = await rerunForPreview({});
  const reader = createProjectReader({
    root,
    artifacts: artifactsDirectory,
    getPreviewManifest: () => manifest,
  });
  expect(String(reader.readBytes("artifacts/pay/stdout.txt"))).toContain(row);
  const output = await receipts("accept pay", 1);
  expect(await isPublic(row)).toBe(false);
  await follow(output.slice(output.lastIndexOf("the output of the cells is withheld")));
  expect(read("accepted/pay/stdout.txt")).toContain(row);
});
