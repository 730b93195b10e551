import { execSync } from "node:child_process";
import fs from "node:fs";
import { expect, test, vi } from "vitest";
import { newRepository } from "../../git/repository.testing.ts";
import { inRoot, root } from "../../project.ts";
import { allMachines, newProjectOn } from "../discovery/machines.testing.ts";
import { added, listNames, newProject, read, write } from "../discovery/project.testing.ts";

const recorded = { recorded: true };

function createLibraries(): void {
  newProject({
    "app/main.cjs": 'console.log(require("fast"), require("own"));',
    "app/node_modules/fast/index.js": 'module.exports = require("./size.js");',
    "app/node_modules/fast/size.js": "module.exports = 1;",
    "own/index.js": "module.exports = 2;",
    "env/pyvenv.cfg": "",
    "env/lib/slow.py": "size = 3",
    "node_modules/.bin/tool": "",
  });
  fs.symlinkSync("../../own", inRoot("app/node_modules/own"));
  fs.linkSync(inRoot("env/lib/slow.py"), inRoot("env/lib/same.py"));
  fs.utimesSync(inRoot("env/lib/slow.py"), 1e9, 1e9);
  vi.stubEnv("PATH", `${inRoot("node_modules/.bin")}:${process.env["PATH"]}`);
}

const byHand = (script: string) => execSync(script, { cwd: root, encoding: "utf8" });

test.each([
  "grep -r require app | sort",
  "find app env node_modules -printf '%p %y\\n' | sort",
  "find app/node_modules/fast -type f | wc -l",
  "du -sb env",
  "stat -c '%s %Y %a' env/lib/slow.py",
  "find . -maxdepth 1 -type d -name '[en]*' | sort",
  "node app/main.cjs; readlink app/node_modules/own",
])("the kept execution of `%s` sees the libraries as they are", async (script) => {
  createLibraries();
  await added("job", script, recorded);
  expect(read(".receipts/artifacts/job/stdout.txt")).toBe(byHand(script));
});

test.each(allMachines)("a search finds the libraries on a machine with $name", async (machine) => {
  newProjectOn(machine, { "app/node_modules/fast/index.js": "size", "env/pyvenv.cfg": "size" });
  const script = "grep -r size app env | sort";
  for (const network of [false, true]) {
    await added("job", script, { ...recorded, network });
    expect(read(".receipts/artifacts/job/stdout.txt")).toBe(byHand(script));
  }
});

test("the kept execution cannot change a library of the project", async () => {
  createLibraries();
  const { ctimeMs } = fs.statSync(inRoot("env/lib/slow.py"));
  await added("job", "cat env/lib/slow.py; echo 5 >> env/lib/slow.py; true", recorded);
  expect(read("env/lib/slow.py")).toBe("size = 3");
  expect(fs.statSync(inRoot("env/lib/slow.py")).ctimeMs).toBe(ctimeMs);
});

test.each(["find . -type f | wc -l", "grep -r x . | wc -l"])(
  "add refuses `%s`, which walks .git, and its advice works",
  async (script) => {
    newRepository({ "data/a.txt": "x\n" });
    await expect(added("job", script, recorded)).rejects.toThrow(/searches .git, .*subdirectory/);
    await added("job", script.replace(" . ", " data "), recorded);
    expect(read(".receipts/artifacts/job/stdout.txt")).toBe("1\n");
  },
);

test("add refuses a search that skips hidden files, but reads the manifest", async () => {
  newRepository({ "data/a.txt": "x\n" });
  await expect(added("job", "grep -r x * | wc -l", recorded)).rejects.toThrow(
    "searches deploy-manifest.json",
  );
  await added("job", "grep -r --exclude-dir=.git --exclude='deploy-*' x .", recorded);
});

test("a cache that the command writes below node_modules is no output", async () => {
  newProject({});
  const script = "mkdir -p vt/node_modules/.vite; date +%N | tee vt/node_modules/.vite/a > t.txt";
  expect(listNames((await added("job", script, recorded)).products)).toEqual(["t.txt"]);
  write("vt/node_modules/.vite/a", "by hand");
  expect(listNames((await added("job", `${script}; true`, recorded)).products)).toEqual(["t.txt"]);
});
