import { execFileSync } from "node:child_process";
import { describe, expect, test, vi } from "vitest";
import { runReceipts } from "./command-line.testing.ts";
import { acceptWith, commit, git, newRepository } from "./git/repository.testing.ts";
import { refresh } from "./index.ts";
import { inRoot, root } from "./project.ts";
import { added, read, rerunReport, runNamed, write } from "./runs/discovery/project.testing.ts";

const receipts = (...args: readonly string[]) => runReceipts(root, args);
const marker = (id: string) => `<!-- receipts ${id} stdout.txt /0 --><!-- /receipts -->`;

describe("after a post's directory has moved", () => {
  const files = { "posts/draft/rows.txt": "1\n2\n", "posts/draft/staff.json": "a\n" };

  /** Lets a shell parse the command in a report, and runs it. */
  async function repair(report: string): Promise<void> {
    const [, command = ""] = /top of the project: (.*)/.exec(report) ?? [];
    const script = `npx() { shift 3; printf '%s\\0' "$PWD" "$@"; }; ${command}`;
    const words = execFileSync("sh", ["-c", script], { cwd: root, encoding: "utf8" });
    const [directory = "", ...args] = words.split("\0").slice(0, -1);
    expect(await runReceipts(directory, args)).toMatchObject({ status: 0 });
  }

  test.for([
    ["in that directory", "posts/draft", "."],
    ["at the top", ".", "posts/draft"],
  ] as const)(
    "the printed command repairs a run %s, with its settings",
    async ([, start, data]) => {
      newRepository({ ...files, ".gitignore": "n.txt\n" });
      const flags = [
        "--withhold",
        `${data}/staff.json`,
        "--normalize",
        "\\d+ ms",
        "--env",
        "A=b c",
        "--exit",
        "3",
      ];
      const script = `cat ${data}/rows.txt ${data}/staff.json | wc -l >${data}/n.txt; ls ${data}/rows.txt >/dev/null && exit 3`;
      await runReceipts(inRoot(start), ["add", "rows", ...flags, "--", "sh", "-c", script]);
      await acceptWith();
      commit();
      const { normalize, environment, exitCode } = runNamed("rows");
      git("mv", "posts/draft", start === "." ? "posts/rows" : "posts/two rows");
      commit();
      const { status, output } = await receipts("accept");
      expect(status).toBe(1);
      await repair(output);
      await acceptWith();
      expect(await rerunReport()).toMatch(/^good rows/);
      const { materials, ...run } = runNamed("rows");
      expect(run).toMatchObject({ normalize, environment, exitCode });
      expect(materials.find(({ name }) => name.endsWith("rows/staff.json"))?.publish).toBe("name");
    },
  );

  test("a rerun ends with the repair, not with the advice to accept", async () => {
    newRepository({ ...files, "posts/draft/index.md": `It has ${marker("rows")}.\n` });
    await runReceipts(inRoot("posts/draft"), [
      "add",
      "rows",
      "--",
      "sh",
      "-c",
      "cat *.txt | wc -l; test -f rows.txt",
    ]);
    await acceptWith();
    commit();
    git("mv", "posts/draft", "posts/rows");
    const { status, output } = await receipts("rerun");
    expect(status).toBe(1);
    expect(output).not.toContain("to update the figures");
    expect(output).toMatch(/\nrows uses posts\/draft.*cd posts\/rows .*receipts add rows.*\n$/);
  });

  test("the report does not choose between two directories with the run's files", async () => {
    newRepository({ ...files, "posts/other/rows.txt": "3\n" });
    await runReceipts(inRoot("posts/draft"), ["add", "rows", "--", "wc", "-l", "rows.txt"]);
    git("mv", "posts/draft", "posts/rows");
    expect(await rerunReport()).toContain(
      "in the new directory: npx --no -- receipts add rows -- wc -l rows.txt",
    );
  });
});

describe("one accept", () => {
  test("is enough for runs that read a page with a marker, or an accepted copy", async () => {
    newRepository({ "total.txt": "5\n", "README.md": `We sold ${marker("total")} hats.\n` });
    await added("total", ["cat", "total.txt"]);
    await added("size", ["wc", "-c", "README.md"]);
    await acceptWith();
    await added("copy", ["cat", "accepted/size/stdout.txt"]);
    write("total.txt", "500\n");
    await acceptWith();
    expect(await rerunReport()).not.toMatch(/bad|fail/);
    expect(read("accepted/copy/stdout.txt")).toContain(`${read("README.md").length} README.md`);
    expect(read(".receipts/accepted.md")).toContain("3 runs: 2 changed, 1 new");
    write("total.txt", "5\n");
    expect((await receipts("accept", "total")).output).toMatch(/receipts accept size\n$/);
  });

  test("fails for a run whose result changes with its own figure", async () => {
    newRepository({ "README.md": `Its checksum is ${marker("sum")}.\n` });
    await added("sum", ["cksum", "README.md"]);
    await expect(acceptWith()).rejects.toThrow("the result of sum changes with every pass");
  });
});

describe("a script that reads accepted/ by a glob", () => {
  const sum = (glob: string) =>
    `n=0; for f in ${glob}; do [ ! -f "$f" ] || n=$((n + $(cat "$f"))); done; echo $n\n`;

  test.for([
    ["with the tracer", "accepted/sales/*/stdout.txt", {}, {}],
    ["beside the user's own files", "accepted/*/north/stdout.txt", { "accepted/paper.md": "" }, {}],
    ["without the tracer", "accepted/sales/*/stdout.txt", {}, { RECEIPTS_TRACE: "0" }],
  ] as const)(
    "is refused %s, and gets its sum with the named flag",
    async ([, glob, own, variables]) => {
      newRepository({ ...own, "sum.sh": sum(glob) }, variables);
      await added("sales/north", ["echo", "1610"]);
      await acceptWith();
      const { status, output } = await receipts("add", "total", "--", "sh", "sum.sh");
      const [, name = ""] = /--reads (\S+)\.\n/.exec(output) ?? [];
      expect([status, name]).toEqual([2, expect.stringMatching(/^accepted/)]);
      await added("total", ["sh", "sum.sh"], { reads: [name] });
      await acceptWith();
      expect(read("accepted/total/stdout.txt")).toBe("1610\n");
      expect(await rerunReport()).not.toMatch(/bad|fail/);
    },
  );

  test("cannot be accepted if an edit added the glob", async () => {
    newRepository({ "sum.sh": "echo 1\n" });
    await added("sales/north", ["echo", "1610"]);
    await added("total", ["sh", "sum.sh"]);
    await acceptWith();
    write("sum.sh", sum("accepted/sales/*/stdout.txt"));
    await expect(acceptWith()).rejects.toThrow("--reads accepted/sales");
  });
});

test("accept and the pull request check vary the time zone and locale only on request", async () => {
  newRepository({});
  await added("zone", "echo $TZ $LC_ALL");
  await acceptWith();
  expect((await receipts("pull-request")).status).toBe(0);
  for (const command of ["pull-request", "rerun"])
    expect((await receipts(command, "--twice")).output).toContain("+ Asia/Tokyo");
});

test("a run's output issues no workflow command, from the command line or in a site's build", async () => {
  newRepository({ "rows.txt": "ok\n" });
  await added("rows", "grep -q ok rows.txt || { cat rows.txt >&2; exit 3; }");
  await acceptWith();
  write(
    "rows.txt",
    "::notice::a\n \t::notice::b\nc\r::notice::d\n\u0085::notice::e\nf ##[notice]g\n",
  );
  write("../summary", "");
  write("../output", "");
  vi.stubEnv("GITHUB_STEP_SUMMARY", inRoot("../summary"));
  vi.stubEnv("GITHUB_OUTPUT", inRoot("../output"));
  const workflow = { GITHUB_ACTIONS: "true" };
  const json = await runReceipts(root, ["rerun", "--format", "json"], workflow);
  const logs = [json.output, (await runReceipts(root, ["pull-request"], workflow)).output];
  vi.stubEnv("GITHUB_ACTIONS", "true");
  logs.push(await refresh({}).then(String, String));
  for (const log of logs) {
    // The runner reads the rest of an annotation's line as its message.
    const lines = log.split(/[\r\n]/).filter((line) => !line.startsWith("::error "));
    expect(lines.filter((line) => /^[\s\u0085]*::|##\[/.test(line))).toEqual([]);
    expect(lines).toContain("\\::notice::a");
  }
  const report = json.stdout.replaceAll(/^::error .*\n/gm, "");
  expect(JSON.stringify(JSON.parse(report))).toContain("f ##[notice]g");
});
