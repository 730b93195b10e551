import { expect, test, vi } from "vitest";
import {
  editScripts,
  newPipeline,
  readResult,
  receipts,
  untraced,
} from "./accept/pipeline.testing.ts";
import { runReceipts } from "./command-line.testing.ts";
import { git, machines, newRepository } from "./git/repository.testing.ts";
import { ResultMismatchError, refresh } from "./index.ts";
import { inRoot, root } from "./project.ts";
import { added, read, write } from "./runs/discovery/project.testing.ts";

// Commands that exit with 0, although their result is wrong or a file is lost.

test.for(machines)("a renamed input gives no count of 0, %s", async ([, variables]) => {
  await newPipeline({ count: "cat data/a.csv | wc -l" }, variables);
  git("mv", "data/a.csv", "data/b.csv");
  expect(await receipts("accept", 1)).toContain("cannot open data/a.csv, which was an input");
  expect(await receipts("add count -- sh count.sh", 2)).toContain("cannot open data/a.csv");
  expect(readResult("count")).toBe("1");
});

test.for([
  ["grep 404 acess.log | wc -l", "acess.log"],
  ["cd data; cat 'b c.csv' | wc -l", "data/b c.csv"],
  ["cat data/*.cvs | wc -l", "data/*.cvs"],
  ["PATH=$PWD/node_modules/.bin:$PATH; grep 404 acess.log | wc -l", "acess.log"],
] as const)("add and accept refuse %j, which goes on without a file", async ([script, name]) => {
  await newPipeline({ count: "cat data/a.csv | wc -l" });
  editScripts({ count: script });
  expect(await receipts("accept", 1)).toContain(`cannot open ${name}, so`);
  expect(await receipts("add other -- sh count.sh", 2)).toMatch(/cannot open .*2>\/dev\/null/s);
  expect(readResult("count")).toBe("1");
});

test("a command may handle a missing file, silence its error, or print it as a result", async () => {
  newRepository({
    "count.sh": `test -e config.json || echo "no config.json, using defaults" >&2
      cat old.log 2>/dev/null; cat gone.txt 2>&1; echo "could not open old.log.1" >&2`,
  });
  await receipts("add count -- sh count.sh");
  await receipts("accept");
  expect(readResult("count")).toContain("gone.txt");
});

test("the search for a program along PATH does not make its error a missing file", async () => {
  newRepository({
    "count.sh": "PATH=$PWD/node_modules/.bin:$PWD/.venv/bin:$PATH; cat /etc/no-such.conf; echo 1",
  });
  await receipts("add count -- sh count.sh");
});

test("a run may show a missing file's error, if it expects to fail and keeps standard error", async () => {
  newRepository({});
  await receipts("add shown --exit 1 --stderr -- cat nothing.txt");
  await receipts("accept");
  expect(read("accepted/shown/stderr.txt")).toContain("nothing.txt");
  expect(await receipts("add hidden --exit 1 -- cat nothing.txt", 2)).toContain("cannot open");
});

test.for([
  ["by time is refused", "ls -t data/*.csv | head -n 1", 1, "1"],
  ["by name is accepted", "ls data/*.csv | tail -n 1", 0, "3"],
] as const)("a run that selects a later export %s", async ([, selection, code, count]) => {
  await newPipeline({ count: `wc -l <"$(${selection})"` });
  write("data/b.csv", "1\n2\n3\n");
  expect((await receipts("accept", code)).includes("modification times")).toBe(code === 1);
  expect(readResult("count")).toBe(count);
});

test.for([
  ["a missing file", "cat pay1.csv $(cat pay1.csv).txt | wc -l"],
  ["modification times", 'cat "$(ls -t pay*.csv | head -n 1)"'],
] as const)("the refusal of a private run names %s, but no content", async ([cause, script]) => {
  newRepository({ ".gitignore": "pay*.csv\n", "pay1.csv": "Annika\n", "count.sh": "cat pay*.csv" });
  await receipts("add count --publish count.sh -- sh count.sh");
  await receipts("accept");
  write("pay2.csv", "Annika Berg\n");
  write("count.sh", script);
  const output = await receipts("accept", 1);
  expect(output).toContain(cause);
  expect(output).not.toContain("Annika");
});

test("an optional input may be deleted", async () => {
  await newPipeline({
    count: "{ test -e data/a.csv && cat data/a.csv || echo skipping a.csv >&2; } | wc -l",
  });
  git("rm", "--quiet", "data/a.csv");
  await receipts("accept");
  expect(readResult("count")).toBe("0");
});

test("a recording is refused if it lacks a variable that changes its result", async () => {
  newRepository({ "gross.sh": "echo $((100 + $VAT_RATE + 0))" }, { VAT_RATE: "19" });
  expect(await receipts("add gross --recorded -- sh gross.sh", 2)).toContain("without VAT_RATE");
  await receipts("add gross --recorded --env VAT_RATE -- sh gross.sh");
  await receipts("accept");
  expect(readResult("gross")).toBe("119");
});

test("a recording is refused if it lacks a dotfile that changes its result", async () => {
  newRepository({ "gross.sh": "cat ~/.vat 2>/dev/null || echo 0" });
  write("../home/.vat", "19\n");
  vi.stubEnv("HOME", inRoot("../home"));
  expect(await receipts("add gross --recorded -- sh gross.sh", 2)).toContain(".vat");
});

test("an unavailable run fails in CI, unless that is allowed", async () => {
  newRepository({}, { TOKEN: "tk_8c1f3e5a9b7d2046" });
  await added("orders", 'test -n "$TOKEN"', { "secret-env": ["TOKEN"] });
  await receipts("accept");
  vi.stubEnv("TOKEN", undefined);
  const rerun = async (variables: NodeJS.ProcessEnv, ...flags: string[]) =>
    (await runReceipts(root, ["rerun", "--all", ...flags], variables)).status;
  const ci = { CI: "true" };
  expect([await rerun({}), await rerun(ci), await rerun(ci, "--allow-unavailable")]).toEqual([
    0, 1, 0,
  ]);
  vi.stubEnv("CI", "true");
  await expect(refresh({})).rejects.toThrow(ResultMismatchError);
  expect((await refresh({ allowUnavailable: true })).runs).toMatchObject([
    { verdict: "unavailable" },
  ]);
});

test.for(["accept", "rerun"])(
  "without a sandbox, %s restores a file that a script overwrites by its absolute path",
  async (command) => {
    await newPipeline({ count: "echo 1" }, untraced);
    write("notes.txt", "Three days of interviews");
    editScripts({ count: `echo 1; echo done >'${root}/notes.txt'` });
    expect(await receipts(command, 1)).toContain("Restored notes.txt");
    expect(read("notes.txt")).toBe("Three days of interviews");
  },
);
