import { execFileSync } from "node:child_process";
import fs from "node:fs";
import { decodeEnvironments } from "@receipts/formats/engine/sandboxes.ts";
import { expect, test, vi } from "vitest";
import { runReceipts } from "../command-line.testing.ts";
import { inRoot } from "../project.ts";
import {
  acceptAll,
  added,
  newProject,
  read,
  rerunReport,
  write,
} from "../runs/discovery/project.testing.ts";
import { hasBubblewrap } from "../runs/execution/sandbox/bubblewrap.ts";
import { createHeader, createImageData, encodePng } from "../runs/png.testing.ts";

const rerunSite = () => runReceipts(".", ["audit", "../site", "--rerun"]);

test("a rerun is incomplete without a recorded library or program, and any other failure is a finding", async () => {
  newProject({ "tide.py": "import tides, subprocess\nsubprocess.run(['gauge'])\n" });
  execFileSync("python3", ["-m", "venv", "--without-pip", "../tools"]);
  vi.stubEnv("PATH", `${inRoot("../tools/bin")}:${process.env["PATH"]}`);
  const library = `${fs.globSync("../tools/lib/*/site-packages")[0]}/tides.py`;
  write(library, "print(5)");
  fs.writeFileSync("../tools/bin/gauge", "#!/bin/sh\necho 6\n", { mode: 0o755 });
  await added("tide/height", ["python3", "-u", "tide.py"]);
  await acceptAll();
  expect(await rerunReport()).toContain("cached");
  expect(
    decodeEnvironments(read(".receipts/artifacts/sandboxes.json")).get("tide/height")?.software,
  ).toMatchObject({ programs: ["gauge", "python3"], libraries: ["tides"] });
  await runReceipts(".", ["publish", "../site"]);
  expect(read("../site/deploy-manifest.json")).not.toContain("tides");

  fs.rmSync("../tools/bin/gauge");
  for (const [code, status, message] of [
    ["print(5)", 2, "lacks gauge (FileNotFoundError"],
    ["print(4)", 1, "rerun output differs"],
    ["1 / 0", 1, "ZeroDivisionError"],
    ["import unrecorded", 1, "No module named 'unrecorded'"],
    ["raise SystemExit('No module named tides')", 1, "DIFFERENT"],
    [undefined, 2, "lacks tides (ModuleNotFoundError: No module named 'tides')"],
  ] as const) {
    if (code === undefined) fs.rmSync(library);
    else write(library, code);
    expect(await rerunSite(), code).toMatchObject({
      status,
      output: expect.stringContaining(message),
    });
  }
});

test("a rerun uses the reader's virtualenv, whose Python is behind a link in the home directory", async () => {
  newProject({ "tide.py": "import tides\n" });
  const [home, searchPath] = [inRoot("../reader"), process.env["PATH"]];
  const activate = (python: string, directory: string, code: string) => {
    execFileSync(python, ["-m", "venv", "--without-pip", directory]);
    write(`${fs.globSync(`${directory}/lib/*/site-packages`)[0]}/tides.py`, code);
    vi.stubEnv("PATH", `${inRoot(directory, "bin")}:${searchPath}`);
  };
  activate("/usr/bin/python3", ".venv", "print(False, False)");
  await added("tide/height", ["python3", "tide.py"]);
  await acceptAll();
  await runReceipts(".", ["publish", "../site"]);
  fs.rmSync(".venv", { recursive: true });

  const pythons = `${home}/.local/share/uv/python`;
  fs.cpSync(fs.realpathSync("/usr/bin/python3"), `${pythons}/3.1.4/bin/python3`);
  fs.symlinkSync("/usr/lib", `${pythons}/3.1.4/lib`);
  fs.symlinkSync(`${pythons}/3.1.4`, `${pythons}/3.1`);
  fs.writeFileSync(`${pythons}/notes.txt`, "");
  vi.stubEnv("HOME", home);
  // The result is the same only if the installation is read-only, and the file beside it hidden.
  const code = `import os\nprint(os.access("${pythons}/3.1.4", os.W_OK), os.path.exists("${pythons}/notes.txt"))`;
  activate(
    `${pythons}/3.1/bin/python3`,
    "../reader/env",
    hasBubblewrap() ? code : "print(False, False)",
  );
  expect((await rerunSite()).output).toMatch(/1 of 1 runs? reproduced/);
});

test("a rerun reports an identical PNG as the same, and one with other metadata as close", async () => {
  const draw = (author: string) => {
    const bytes = encodePng(
      createHeader(1, 1),
      ["tEXt", `Author\0${author}`],
      createImageData([0, 0]),
    );
    write("../tools/bin/draw", `#!/bin/sh\necho ${bytes.toString("base64")} | base64 -d > a.png\n`);
    fs.chmodSync("../tools/bin/draw", 0o755);
  };
  newProject({});
  vi.stubEnv("PATH", `${inRoot("../tools/bin")}:${process.env["PATH"]}`);
  draw("one");
  await added("art/dot", "draw");
  await acceptAll();
  await runReceipts(".", ["publish", "../site"]);
  expect((await rerunSite()).stderr).toMatch(/^reproduced \S+\n/);
  draw("other");
  expect((await rerunSite()).stderr).toMatch(/^reproduced \S+ \(not byte for byte\)/);
});

test("a program that three runs lack is named once in the text, and once for each run in JSON", async () => {
  newProject({});
  write("../tools/bin/tally", "#!/bin/sh\necho 1\n");
  fs.chmodSync("../tools/bin/tally", 0o755);
  vi.stubEnv("PATH", `${inRoot("../tools/bin")}:${process.env["PATH"]}`);
  const ids = ["trees/ash", "trees/elm", "trees/oak"];
  for (const id of ids) await added(id, "tally");
  await acceptAll();
  await runReceipts(".", ["publish", "../site"]);
  fs.rmSync("../tools/bin/tally");
  const { status, stdout } = await rerunSite();
  expect(status).toBe(2);
  expect(stdout.split("\n").filter((line) => line.includes("tally"))).toEqual([
    expect.stringContaining(`Runs: ${ids.join(", ")}.`),
  ]);
  const json = await runReceipts(".", ["audit", "../site", "--rerun", "--format", "json"]);
  expect(JSON.parse(json.stdout).notChecked.flatMap(({ run = [] }) => run)).toEqual(ids);
});
