import { execFileSync, spawnSync } from "node:child_process";
import { copyFileSync, existsSync, symlinkSync } from "node:fs";
import path from "node:path";
import { expect, test, vi } from "vitest";
import { includesNightly } from "../../../tests/support/nightly.ts";
import { inRoot } from "../../project.ts";
import { findWorkingTracer } from "../execution/tracing/strace.ts";
import {
  acceptAll,
  added,
  listNames,
  newProject,
  read,
  rerunReport,
  runNamed,
  write,
} from "./project.testing.ts";

// Ordinary projects, added without any flag.

const python = "/usr/bin/python3";
const findsPackages =
  "from importlib.util import find_spec as f; exit(not (f('pandas') and f('matplotlib')))";
const hasPandas = spawnSync(python, ["-c", findsPackages]).status === 0;
const has = (program: string) => spawnSync(program, ["--version"]).status === 0;
const isUntraced = findWorkingTracer() === undefined;

test.skipIf(isUntraced || !hasPandas)(
  "matplotlib in a virtualenv gets the salt that fixes the IDs in an SVG file",
  async () => {
    newProject({ "salt.py": "import matplotlib\nprint(matplotlib.rcParams['svg.hashsalt'])\n" });
    execFileSync(python, ["-m", "venv", "--without-pip", "--system-site-packages", ".venv"]);
    const run = await added("demo/salt", [".venv/bin/python", "salt.py"]);
    expect([listNames(run.materials), run.dependencies]).toEqual([["salt.py"], [".venv"]]);
    expect(read(".receipts/artifacts/demo/salt/stdout.txt")).toBe("receipts\n");
  },
);

test.skipIf(!hasPandas).for([
  ["the user's settings", "../settings/matplotlibrc", "agg\n"],
  ["the project", "matplotlibrc", "svg\n"],
] as const)(
  "only a project can replace matplotlib's backend Agg: a choice in %s",
  async ([, file, backend]) => {
    newProject({ [file]: "backend: svg\n" });
    vi.stubEnv("MPLCONFIGDIR", inRoot("../settings"));
    // `get_backend` would fall back to Agg on a machine without a display.
    const code = "import matplotlib; print(dict.get(matplotlib.rcParams, 'backend'))";
    await added("demo/a", [python, "-c", code]);
    expect(read(".receipts/artifacts/demo/a/stdout.txt")).toBe(backend);
  },
);

if (includesNightly)
  test.skipIf(isUntraced || !hasPandas)(
    "pandas in a virtualenv draws a reproducible matplotlib SVG",
    async () => {
      newProject({
        "data/2024.csv": "year,sales\n2024,3\n",
        "data/2025.csv": "year,sales\n2025,4\n",
        "figures/sales.svg": "an earlier plot",
        "plot.py": `import glob, pandas, matplotlib.pyplot as pyplot
table = pandas.concat(map(pandas.read_csv, sorted(glob.glob("data/*.csv"))))
pyplot.plot(table.year, table.sales)
pyplot.savefig("figures/sales.svg")
print(table.sales.sum())
`,
      });
      execFileSync(python, ["-m", "venv", "--without-pip", "--system-site-packages", ".venv"]);
      // add compares two executions, so the SVG is reproducible if it succeeds.
      const run = await added("sales/plot", [".venv/bin/python", "plot.py"]);
      expect(run).toMatchObject({
        globs: ["data/*.csv"],
        directories: ["figures"],
        dependencies: [".venv"],
      });
      expect(listNames(run.materials)).toEqual(["data/2024.csv", "data/2025.csv", "plot.py"]);
      expect(read(".receipts/artifacts/sales/plot/stdout.txt")).toBe("7\n");
      expect(read(".receipts/artifacts/sales/plot/figures/sales.svg")).toContain("clip-path");
      expect(read("figures/sales.svg")).toBe("an earlier plot");
    },
  );

test.skipIf(isUntraced)("a TypeScript script runs through tsx and imports a package", async () => {
  const packages = path.resolve(import.meta.dirname, "../../../node_modules");
  newProject({
    "package.json": '{ "type": "module" }',
    "limit.ts": "export const limit: number = 2;\n",
    "main.ts": `import { diffChars } from "diff";
import { limit } from "./limit.ts";
console.log(diffChars("cat", "cut").length * limit);
`,
  });
  symlinkSync(packages, inRoot("node_modules"));
  const run = await added("demo/tsx", ["node_modules/.bin/tsx", "main.ts"]);
  expect(listNames(run.materials)).toEqual(["limit.ts", "main.ts", "package.json"]);
  expect(run.dependencies).toEqual(["node_modules"]);
  expect(read(".receipts/artifacts/demo/tsx/stdout.txt")).toBe("8\n");
});

test.skipIf(isUntraced)("a Node that is installed in node_modules is no library", () => {
  newProject({ "main.mjs": "console.log(6 * 7);\n", "node_modules/node/package.json": "{}" });
  const node = inRoot("node_modules/node/node");
  copyFileSync(process.execPath, node);
  const receipts = path.resolve(import.meta.dirname, "../../receipts.mjs");
  execFileSync(node, [receipts, "add", "demo/answer", "--", "node", "main.mjs"], { stdio: "pipe" });
  expect(runNamed("demo/answer")).not.toHaveProperty("dependencies");
});

test.skipIf(isUntraced || !has("make"))(
  "targets of a Makefile are outputs although they are up to date",
  async () => {
    newProject({
      "in.txt": "b\na\n",
      Makefile: "top.txt: sorted.txt\n\thead -n 1 $< > $@\nsorted.txt: in.txt\n\tsort $< > $@\n",
    });
    execFileSync("make", ["-s"]);
    const run = await added("demo/make", ["make", "-s"]);
    expect([listNames(run.materials), listNames(run.products)]).toEqual([
      ["Makefile", "in.txt"],
      ["sorted.txt", "top.txt"],
    ]);
    await acceptAll();
    write("in.txt", "c\n");
    expect(await rerunReport()).toContain("output top.txt changed");
  },
);

test.skipIf(isUntraced)(
  "the second step of a pipeline reads the first step's output, not the copy in the project",
  async () => {
    newProject({ "raw.txt": "2\n", "clean.txt": "stale\n", ".gitignore": "clean.txt\n" });
    await added("demo/clean", "cat raw.txt > clean.txt");
    const { materials } = await added("demo/total", "cat clean.txt");
    expect(materials).toEqual([{ name: "clean.txt", from: "demo/clean" }]);
    write("clean.txt", "2\n");
    await acceptAll();
    write("raw.txt", "200\n");
    expect(await rerunReport({ only: "demo/total" })).toMatch(/^bad demo\/total\nbad:.*2 → 200/s);
    await acceptAll();
    expect([read("accepted/demo/total/stdout.txt"), read("clean.txt")]).toEqual(["200\n", "200\n"]);
    expect(await rerunReport()).toBe("good demo/clean (cached)\ngood demo/total (cached)");
  },
);

test.skipIf(isUntraced || !has("cc"))(
  "the --help of a C program is shown in a README, and its binary is not a result",
  async () => {
    newProject({
      "usage.h": '#define USAGE "usage: tool FILE"\nint puts(const char *);\n',
      "tool.c": '#include "usage.h"\nint main(void) { puts(USAGE); return 0; }\n',
      "README.md": "<!-- receipts tool/help stdout.txt --><!-- /receipts -->\n",
    });
    // cargo checks for a README like this. As an input, it would change with each accept.
    const run = await added("tool/help", "test -e README.md; cc -o tool tool.c && ./tool --help");
    expect(listNames(run.materials)).toEqual(["tool.c", "usage.h"]);
    expect(run).toMatchObject({ products: [], temporary: ["tool"] });
    await acceptAll();
    expect(read("README.md")).toContain("```\nusage: tool FILE\n```");
    expect(existsSync(inRoot("tool"))).toBe(false);
  },
);
