import { execFileSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { runReceipts } from "../command-line.testing.ts";
import { newRepository } from "../git/repository.testing.ts";
import { inRoot, root } from "../project.ts";
import { write } from "../runs/discovery/project.testing.ts";

test("add names an imported library, but none that Python loads at start-up", async () => {
  newRepository({ ".gitignore": ".venv\n", "count.py": "import charts\nprint(1)\n" });
  execFileSync("python3", ["-m", "venv", "--without-pip", inRoot(".venv")]);
  const site = `.venv/lib/${readdirSync(inRoot(".venv/lib"))[0]}/site-packages`;
  for (const name of ["charts", "hook"]) {
    write(`${site}/${name}.py`, "");
    write(`${site}/${name}-1.0.dist-info/METADATA`, `Name: ${name}\nVersion: 1.0\n`);
  }
  write(`${site}/start.pth`, "import hook\n");
  const { output } = await runReceipts(root, [
    "add",
    "count",
    "--",
    ".venv/bin/python",
    "count.py",
  ]);
  expect(output).toContain("Add to requirements.txt: charts==1.0\n");
});

test("add advises a virtualenv, and no version, for a library of the system's Python", async () => {
  newRepository({ "count.py": "import kiwisolver\nprint(1)\n" });
  const { output } = await runReceipts(root, [
    "add",
    "count",
    "--",
    "/usr/bin/python3",
    "count.py",
  ]);
  expect(output).toContain("python3 -m venv .venv && .venv/bin/pip install kiwisolver && ");
});
