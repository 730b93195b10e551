import { spawnSync } from "node:child_process";
import fs from "node:fs";
import { expect, test } from "vitest";
import { runReceipts } from "../command-line.testing.ts";
import { root } from "../project.ts";
import { newProject, read } from "../runs/discovery/project.testing.ts";

const workflows = ["pages", "check"].map((name) => `.github/workflows/receipts-${name}.yml`);

/** Runs the script of a named step, which both workflows must have. */
function runStep(name: string) {
  const step = new RegExp(`name: ${name}.*\\n +run: \\|\\n((?: {10}.*\\n)+)`);
  const [pages, check] = workflows.map((file) => step.exec(read(file))?.[1]);
  expect(pages).toBeDefined();
  expect(check).toBe(pages);
  const env = { ...process.env, GITHUB_PATH: "path.txt" };
  return spawnSync("bash", ["-ec", pages ?? ""], { env, encoding: "utf8" });
}

test.for([
  ["the locked version", { "node_modules/a": { version: "1.0.0" } }, 0],
  ["an optional package that npm 11.6 left out", { "node_modules/b": { optional: true } }, 0],
  ["another version", { "node_modules/a": { version: "1.0.1", optional: true } }, 1],
  ["a package that is not locked", { "node_modules/b": { version: "1.0.0" } }, 1],
] as const)("the workflows' check of an install with %s", async ([, packages, status]) => {
  newProject({
    "a.md": "",
    "package.json": "{}",
    "package-lock.json": JSON.stringify({ packages: { "node_modules/a": { version: "1.0.0" } } }),
    "node_modules/.package-lock.json": JSON.stringify({ packages }),
  });
  await runReceipts(root, ["init", "--site"]);
  expect(runStep("Check that the installed")).toMatchObject({
    status,
    stderr: status === 0 ? "" : expect.stringContaining("package-lock.json lacks node_modules/"),
  });
});

test("the workflows fetch Git LFS files, and create the project's virtualenv with its Python", async () => {
  newProject({ "my env/pyvenv.cfg": "version_info = 3.12.4\n" });
  const { output } = await runReceipts(root, ["init", "--site"]);
  expect(output).toContain("create my env from requirements.txt, which is missing");
  for (const file of workflows) expect(read(file)).toMatch(/lfs: true.*python-version: "3\.12"/s);
  fs.rmSync("my env", { recursive: true });
  expect(runStep("Install the Python")).toMatchObject({ status: 0 });
  expect(read("path.txt")).toBe(`${fs.realpathSync("my env/bin")}\n`);
  expect(fs.existsSync("my env/bin/python")).toBe(true);
});
