import { spawnSync } from "node:child_process";
import fs from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { splitCellOutputs } from "../results/cell-outputs.ts";
import { readDriver } from "./drivers.ts";

// Executes the driver as a reader would, with Debian's pandas and matplotlib.

const scratch = fs.mkdtempSync(path.join(tmpdir(), "run-cells-"));
afterAll(() => fs.rmSync(scratch, { recursive: true }));

/** Each cell is its code, which may follow ` may fail\n`. Returns their outputs, with a picture as `<svg>`. */
function runCells(cells: readonly string[]) {
  const cwd = fs.mkdtempSync(path.join(scratch, "notebook-"));
  const toCell = (code: string, at: number) =>
    `# %% cell ${at + 1}${code.startsWith(" may fail") ? "" : "\n"}${code}\n\n`;
  fs.writeFileSync(path.join(cwd, "post.cells.py"), cells.map(toCell).join(""));
  fs.writeFileSync(path.join(cwd, "run_cells.py"), readDriver("run_cells.py"));
  const args = ["run_cells.py", "post.cells.py"];
  const { status, stdout, stderr } = spawnSync("/usr/bin/python3", args, { cwd, encoding: "utf8" });
  const names = fs.readdirSync(cwd).filter((name) => name.startsWith("cell-output"));
  const files = new Map(names.map((name) => [name, fs.readFileSync(path.join(cwd, name), "utf8")]));
  const lines = stdout.split("\n");
  const split = splitCellOutputs(lines, names);
  const outputs = (split.ok ? split.value : []).map((cell) =>
    cell.map((output) => {
      if ("lines" in output) return lines.slice(output.lines[0] - 1, output.lines[1]).join("\n");
      const text = files.get(output.file)?.replaceAll('"', "").trim();
      return output.file.endsWith(".svg") ? "<svg>" : text;
    }),
  );
  return { status, stdout, stderr, files, outputs };
}

const tenRows = Array.from({ length: 10 }, (_, at) => `\n${at},${at}`).join("");
const formula = String.raw`class Root:
    def _repr_latex_(self): return r"$\displaystyle \sqrt{2}$"
Root()`;
const crosstab = 'pd.crosstab(pd.Series([1, 2], name="actual"), pd.Series([3, 3], name="guess"))';

const cases: readonly (readonly [code: string, ...outputs: unknown[]])[] = [
  ["import pandas as pd, numpy as np, matplotlib.pyplot as plt, random\nx = 6"],
  ['print("a")\nx * 7', "a\n42"],
  ["'a'  # Not hidden;", "'a'"],
  ["('é',\n 'é');  # Hidden."],
  ["# %% cell 9 is a comment\nx", "6"],
  ["display(1, None, object())", "1\n<object object>"],
  ["'<a at 0x1f>'", "'<a at 0x1f>'"],
  ["import os\nprint(1)\nos.system('echo 2');", "1\n2"],
  ["def f(a: int): pass\nf.__annotations__", "{'a': <class 'int'>}"],
  ["import pickle\nclass P: pass\ntype(pickle.loads(pickle.dumps(P()))).__name__", "'P'"],
  [" may fail\nprint(1)\n{}['k']\nprint(2)", "1\nKeyError: 'k'"],
  [" may fail\nfrom os import absent", "ImportError: cannot import name 'absent' from 'os'"],
  [" may fail\n1 +", "SyntaxError: invalid syntax"],
  ["round(random.random(), 3), round(float(np.random.rand()), 3)", "(0.844, 0.549)"],
  [formula, String.raw`\sqrt{2}`],
  ['pd.DataFrame({"a": ["<b>&", None], "b": [1.5, 0.25]})', ",a,b\n0,<b>&,1.50\n1,None,0.25"],
  ["pd.Series(range(61))", `,value${tenRows}`, "[51 of 61 rows omitted]"],
  ['pd.DataFrame({"n": range(70)}).style', `,n${tenRows}`, "[60 of 70 rows omitted]"],
  ['pd.DataFrame({"n": [0.5]}).style.format("{:.0%}").set_caption("Share")', "Share", ",n\n0,50%"],
  [crosstab, "actual \\ guess,3\n1,1\n2,1"],
  ['pd.DataFrame({"k": ["a"], "n": [2]}).groupby("k").agg(["min", "max"])', "k,n min,n max\na,2,2"],
  ["pd.DataFrame()", expect.stringContaining("Empty DataFrame")],
  ["plt.plot([1, 2])", "<svg>"],
  ["plt.plot([1])\nplt.show()\nprint(1)\nplt.boxplot([1, 2])", "<svg>", "1", "<svg>"],
  ["plt.subplots(1, 2)", "<svg>"],
  ["figure = plt.figure()\nfigure.text(0, 0, 'a')\nfigure", "<svg>"],
  ["plt.figure();"],
  ["plt.plot([1])\nnp.array([1, 2]), [3], {}", "(array([1, 2]), [3], {})", "<svg>"],
  ["plt.plot([1]), 42", expect.stringMatching(/Line2D.*, 42\)$/), "<svg>"],
  ["plt.plot([1])\n[]", "[]", "<svg>"],
];

let session: ReturnType<typeof runCells>;
beforeAll(() => {
  session = runCells(cases.map(([code]) => code));
  if (session.status !== 0) throw new Error(session.stderr);
});

test.for(cases.map(([code, ...outputs], at) => [code, outputs, at] as const))(
  "the cell %j shows %j",
  ([, outputs, at]) => {
    expect(session.outputs[at]).toEqual(outputs);
  },
);

test("a picture has the same bytes in a second execution", () => {
  const { files } = runCells(["import matplotlib.pyplot as plt\nplt.plot([1, 2])"]);
  expect([...session.files.values()]).toContain(files.get("cell-output-1.svg"));
});

const card = 'class Card:\n    def _repr_html_(self): return "<b>a</b>"\n';

test.for([
  ["def f():\n    1 / 0\nf()", /line 4, in <module>\n.*line 3, in f\n.*ZeroDivisionError/s],
  ["raise SystemExit(0)", /line 2, .*SystemExit: 0/s],
  [`${card}Card()`, /line 4, .*cannot show this Card/s],
  [` may fail\n${card}display(Card())`, /line 4, .*cannot show this Card/s],
] as const)("the cell %j stops the notebook at its line", ([code, error]) => {
  const { status, stdout, stderr } = runCells([code, "2"]);
  expect([status, stdout]).toEqual([1, "\n[[cell 1]]\n"]);
  expect(stderr).toMatch(error);
  expect(stderr).not.toContain("run_cells.py");
});
