import { execFileSync } from "node:child_process";
import { readdirSync, rmSync, symlinkSync } from "node:fs";
import { expect, test, vi } from "vitest";
import { inRoot } from "../../project.ts";
import { acceptAll, added, newProject, rerunReport, write } from "../discovery/project.testing.ts";

const hint = "Run `source .venv/bin/activate`";

test.for([
  ["imports a library from it", "python3", "fail"],
  ["needs a program that only it has", "own-python", "unavailable"],
] as const)(
  "a run names its inactive virtualenv if it %s, and only then",
  async ([, program, verdict]) => {
    newProject({ "count.py": "import charts\nprint(1)\n" });
    execFileSync("python3", ["-m", "venv", "--without-pip", ".venv"]);
    symlinkSync("python3", ".venv/bin/own-python");
    const library = `.venv/lib/${readdirSync(".venv/lib")[0]}/site-packages/charts.py`;
    write(library, "");
    const inactive = process.env["PATH"];
    const active = `${inRoot(".venv/bin")}:${inactive}`;
    vi.stubEnv("PATH", active);
    await added("count", [program, "count.py"]);
    await acceptAll();

    vi.stubEnv("PATH", inactive);
    const report = await rerunReport();
    expect(report).toContain(`${verdict} count`);
    expect(report).toContain(hint);

    vi.stubEnv("PATH", active);
    rmSync(library);
    const activeReport = await rerunReport({ reuse: false });
    expect(activeReport).toContain("ModuleNotFoundError");
    expect(activeReport).not.toContain(hint);
  },
);
