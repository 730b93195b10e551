import { execFileSync, spawnSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { expect, test, vi } from "vitest";
import { runReceipts } from "../command-line.testing.ts";
import { refresh, refreshPreview } from "../index.ts";
import { inRoot, root } from "../project.ts";
import { anyMachine, machines, newProjectOn } from "../runs/discovery/machines.testing.ts";
import { newProject, read, write } from "../runs/discovery/project.testing.ts";

const config = { "receipts.config.mjs": 'export const codeBlocks = ["posts"];' };
const artifacts = ".receipts/artifacts";
const post = "posts/birds.mdx";

const notebook = (id: string, ...cells: string[]) =>
  `---\nreceipt: ${id}\n---\n${cells.map((code) => `~~~{python}\n${code}\n~~~\n`).join("")}`;
const shell = (id: string, code: string) => notebook(id, code).replace("{python}", "{sh}");
const readOutputs = (directory: string) =>
  Object.fromEntries(readdirSync(inRoot(directory)).map((it) => [it, read(`${directory}/${it}`)]));
const wasPrepared = () =>
  JSON.parse(read(`${artifacts}/reuse.json`)).runs.birds.isPrepared === true;

async function accept(): Promise<string> {
  const { status, output } = await runReceipts(root, ["accept"]);
  expect(status, output).toBe(0);
  return output;
}

/** Previews the project, prepares the notebook, saves some files and previews it again. */
async function previewSave(files: Readonly<Record<string, string>>) {
  vi.stubEnv("CI", undefined);
  (await refreshPreview({})).prepare?.("birds");
  for (const [name, text] of Object.entries(files)) write(name, text);
  const preview = await refreshPreview({ saved: Object.keys(files) });
  expect([...preview.outdated]).toEqual([]);
  return readOutputs(`${artifacts}/birds`);
}

/** Expects that `accept` starts a new process, whose outputs are those of the preview. */
async function expectAccepted(previewed: Readonly<Record<string, string>>): Promise<void> {
  await accept();
  expect(wasPrepared()).toBe(false);
  expect(readOutputs(`${artifacts}/birds`)).toEqual(previewed);
}

test.for(anyMachine)(
  "a prepared process gives the random numbers and the chart of a new one, after an edit of a cell, a module and a table ($name)",
  async (machine) => {
    const cells = (factor: number) => [
      "import random\nimport numpy as np",
      "import pandas as pd\nfrom matplotlib import pyplot as plt\nimport units",
      `df = pd.read_csv("birds.csv") * units.grams * ${factor}\nprint(df.mass.sum())`,
      "print(random.random(), np.random.rand())",
      "#| fig-alt: The masses.\nplt.plot(df.mass)",
    ];
    newProjectOn(machine, {
      ...config,
      [post]: notebook("birds", ...cells(1)),
      "birds/birds.csv": "mass\n1\n2\n",
      "birds/units.py": "grams = 10\n",
    });
    const previewed = await previewSave({
      [post]: notebook("birds", ...cells(2)),
      "birds/birds.csv": "mass\n3\n4\n",
      "birds/units.py": "grams = 1000\n",
    });
    expect(previewed["stdout.txt"]).toContain("14000\n");
    expect(previewed["cell-output-1.svg"]).toContain("<svg");
    await expectAccepted(previewed);
  },
);

// matplotlib reads the variable when it is imported, and `this` prints then.
test.for([
  ["a later cell is edited", "import json", "import json\nprint(json.dumps([2]))"],
  ["an import is added", "import json", "import json\nimport csv\nprint(csv.excel)"],
  [
    "a variable is set before an import",
    "import matplotlib",
    'import os\nos.environ["MPLBACKEND"] = "svg"\nimport matplotlib\nprint(matplotlib.get_backend())',
  ],
  ["an import is removed", "import sqlite3", 'import sys\nprint("sqlite3" in sys.modules)'],
  ["an import prints", "import this", "import this\nprint(2)"],
  ["the first import is the author's own", "import own", "import own\nprint(own.n)"],
] as const)("the preview equals the accepted result if %s", async ([, before, after]) => {
  newProject({ ...config, [post]: notebook("birds", before), "birds/own.py": "n = 1" });
  await accept();
  const previewed = await previewSave({ [post]: notebook("birds", after) });
  expect(wasPrepared()).toBe(true);
  await expectAccepted(previewed);
});

test.for(machines)(
  "a build executes a notebook again after a prepared process ($name)",
  async (machine) => {
    newProjectOn(machine, { ...config, [post]: notebook("birds", "import json\nprint(1)") });
    await accept();
    write(post, notebook("birds", "import json\nprint(2)"));
    await previewSave({ [post]: notebook("birds", "import json\nprint(1)") });
    expect(wasPrepared()).toBe(true);
    expect((await refresh({})).runs).toEqual([{ id: "birds", verdict: "good", exitCode: 0 }]);
  },
);

test.for(machines)(
  "a prepared process ends with a server that is killed ($name)",
  async (machine) => {
    newProjectOn(machine, { ...config, [post]: notebook("birds", "import json") });
    vi.stubEnv("CI", undefined);
    const temporary = inRoot("../tmp");
    write("../tmp/.keep", "");
    const server = `import { readdirSync } from "node:fs";
    import { refreshPreview } from ${JSON.stringify(new URL("../index.ts", import.meta.url))};
    (await refreshPreview({})).prepare();
    const isImporting = () => readdirSync(process.env.TMPDIR, { recursive: true }).some((it) => it.endsWith("prepare_cells.py"));
    setInterval(() => isImporting() && process.kill(process.pid, "SIGKILL"), 20);`;
    const env = { ...process.env, TMPDIR: temporary };
    const { signal } = spawnSync(process.execPath, ["--input-type=module", "-e", server], { env });
    expect(signal).toBe("SIGKILL");
    await expect
      .poll(() => readdirSync(temporary).filter((it) => /^receipts-/.test(it)))
      .toEqual([]);
    const listProcesses = () => execFileSync("ps", ["-A", "-ww", "-o", "args="]).toString();
    await expect.poll(listProcesses).not.toContain(temporary);
  },
);

test("a preview checks an accepted notebook only when a page, a save or another run needs it", async () => {
  newProject({
    ...config,
    "posts/elm.mdx": shell("elm", "cat height.txt >height.csv"),
    "posts/oak.mdx": shell("oak", "echo oak"),
    "posts/yew.mdx": shell("yew", "echo yew"),
    "elm/height.txt": "10\n",
  });
  await accept();
  vi.stubEnv("CI", undefined);
  write("elm/height.txt", "20\n");
  const listDeferred = async (options: Parameters<typeof refreshPreview>[0]) => [
    ...((await refreshPreview(options)).deferred ?? []),
  ];
  expect(await listDeferred({ opened: [] })).toEqual(["elm", "oak", "yew"]);
  expect(await listDeferred({ opened: ["oak"], saved: ["posts/yew.mdx"] })).toEqual(["elm"]);
  expect(read(`${artifacts}/elm/height.csv`)).toBe("10\n");
  write("posts/oak.mdx", shell("oak", "cat ../elm/height.csv"));
  expect(await listDeferred({ opened: [], saved: ["posts/oak.mdx"] })).toEqual(["yew"]);
  expect(read(`${artifacts}/oak/stdout.txt`)).toContain("20\n");
});

test("new notebooks that are observed side by side still see the outputs of earlier ones", async () => {
  newProject({
    ...config,
    "posts/elm.mdx": shell("elm", "echo 10 >height.csv"),
    "posts/oak.mdx": shell("oak", "cat ../elm/height.csv 2>/dev/null || echo none"),
    "posts/yew.mdx": shell("yew", "cat ../elm/height.csv"),
  });
  expect(await accept()).toMatch(/adding {2}oak(?:(?!adding).)*elm\/height\.csv/s);
  for (const id of ["oak", "yew"]) expect(read(`accepted/${id}/stdout.txt`)).toContain("10\n");
});
