import { expect, test } from "vitest";
import { fixtureText } from "../../tests/release/fixture-files.ts";
import { manifestPath } from "../project.ts";
import { allMachines, installProgram } from "../runs/discovery/machines.testing.ts";
import { read, write } from "../runs/discovery/project.testing.ts";
import {
  accept,
  expectPreviewAccepted,
  formatNotebook,
  newBlog,
  openPost,
  post,
  readOutputs,
  save,
} from "./saved-notebook.testing.ts";

// Counts the processes that each kind of save has to start. A prepared process has started before the save.

const equipped = allMachines.filter(({ tracer, sandbox }) => tracer && sandbox);

// Many libraries look up a package's version, for which Python would list the notebook's directory.
const first = `import importlib.metadata
list(importlib.metadata.distributions(name="wren"))
rows = open("a.csv").read()
class Formula:
    def _repr_latex_(self): return "$x$"`;
const withCell = (cell: string, above = first) => ({ [post]: formatNotebook([above, cell]) });

test.for(equipped.flatMap((machine) => [[machine, true] as const, [machine, false] as const]))(
  "a save starts no process, unless it changes an earlier cell or an input (case %$)",
  async ([machine, isAccepted]) => {
    newBlog(machine, { ...withCell("print(rows, 0)"), "wren/a.csv": "a\n" });
    if (isAccepted) await accept();
    await openPost();
    const reader = 'print(open("b.csv").read())';
    const saves = [
      ["first edit", withCell("print(rows, 1)"), 0],
      ["edit", withCell("print(rows, 2)"), 0],
      ["typo", withCell("print(rwos, 3)"), 0, "NameError"],
      ["stylesheet", { "site.css": "p {}" }, 0, "NameError"],
      ["other post", { "posts/lark.mdx": "Text." }, 0, "NameError"],
      ["repair", withCell("import json\nprint(rows, 4)"), 0],
      ["syntax error", withCell("import json\nprint(rows, 5"), 0, "SyntaxError"],
      ["new output", withCell("Formula()"), 0],
      ["unused files", { "wren/b.csv": "b\n", "wren/own.py": "n = 8" }, 0],
      ["removed output", withCell("print(6)"), 0],
      ["typo beside unused files", withCell("print(rwos)"), 0, "NameError"],
      ["earlier cell", withCell("print(rows)", `${first}\nrows += "!"`), 1],
      ["edit after that", withCell("print(rows, 7)", `${first}\nrows += "!"`), 0],
      ["input", { "wren/a.csv": "z\n" }, 1],
      // One execution finds the new input in a copy of the project, and one verifies it.
      ["new input", withCell(reader, `${first}\nrows += "!"`), 2],
      ["new module", withCell(`import own\n${reader}`, `${first}\nrows += "!"`), 2],
      [
        "last edit",
        withCell(`import own\n${reader}\nprint(own.n)\nFormula()`, `${first}\nrows += "!"`),
        0,
      ],
    ] as const;
    for (const [name, files, count, error] of saves) {
      const { starts, preview } = await save(files);
      const shown = /\w+Error/.exec(preview.outdated.get("wren") ?? "")?.[0];
      expect.soft({ name, starts, error: shown }).toEqual({ name, starts: count, error });
    }
    expect(readOutputs()["stdout.txt"]).toContain("b\n\n8\n");
    await expectPreviewAccepted();
  },
);

test.for(equipped)("a cell that lists its directory sees an unused file", async (machine) => {
  newBlog(machine, { ...withCell("print(0)"), "wren/a.csv": "a\n", "wren/b.csv": "b\n" });
  await openPost();
  await save(withCell("print(1)"));
  await save(withCell('import glob\nprint(sorted(glob.glob("*.csv")))'));
  expect(readOutputs()["stdout.txt"]).toContain("['a.csv', 'b.csv']");
});

test.for(equipped)(
  "a failure is retried only for a file that it used or missed",
  async (machine) => {
    const shell = (code: string, id?: string) => formatNotebook([code], "sh", id);
    newBlog(machine, {
      [post]: shell("cat a.txt"),
      "wren/a.txt": "a\n",
      "posts/elm.mdx": shell("echo 1", "elm"),
    });
    await openPost();
    const { starts, preview } = await save({ [post]: shell("cat a.txt ../elm/b.csv") });
    expect([starts, preview.directories]).toEqual([1, []]);
    const files = ["wren/a.txt", "elm/b.csv", "wren/post.cells.sh", "wren/c.txt", "site.css"];
    expect(files.filter((file) => preview.mayRepair?.(file))).toEqual(["wren/a.txt", "elm/b.csv"]);
    expect((await save({ "posts/elm.mdx": shell("echo 2", "elm") })).starts).toBe(1);
    const repaired = await save({ "posts/elm.mdx": shell("echo b >b.csv", "elm") });
    expect([...repaired.preview.outdated]).toEqual([]);
    expect(readOutputs()["stdout.txt"]).toContain("a\nb\n");
  },
);

test.for(equipped)(
  "a cell may start a new program that fails under the tracer",
  async (machine) => {
    newBlog(machine, { [post]: formatNotebook(["echo 1"], "sh") });
    installProgram("shy", 'grep -q "TracerPid:.0$" /proc/self/status && echo untraced');
    await openPost();
    await save({ [post]: formatNotebook(["shy"], "sh") });
    expect(readOutputs()["stdout.txt"]).toContain("untraced");
  },
);

test.for(equipped)("cells that run ahead count against a changed time limit", async (machine) => {
  const slow = (cell: string) => withCell(cell, "import time\ntime.sleep(1.5)");
  newBlog(machine, withCell("print(0)", "pass"));
  await accept();
  await openPost();
  await save(slow("print(1)"));
  await save(slow("print(2)"));
  write(manifestPath, read(manifestPath).replace('"exitCode": 0', '"exitCode": 0, "timeout": 3'));
  const { preview } = await save(slow("time.sleep(1.6)"));
  expect(preview.outdated.get("wren")).toContain("3 s");
});

test.for(equipped)(
  "a notebook with the driver of 0.19.0 runs ahead, and keeps that driver",
  async (machine) => {
    const driver = fixtureText("0.12.0/receipts/project/birds/run_cells.py");
    newBlog(machine, { ...withCell("print(0)"), "wren/a.csv": "a\n", "wren/run_cells.py": driver });
    await openPost();
    for (const cell of ["print(1)", "print(rows)\nFormula()"])
      expect((await save(withCell(cell))).starts).toBe(0);
    await expectPreviewAccepted();
    expect(read("wren/run_cells.py")).toBe(driver);
  },
);
