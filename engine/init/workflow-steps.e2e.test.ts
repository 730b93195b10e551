import { spawnSync } from "node:child_process";
import fs from "node:fs";
import { expect, test } from "vitest";
import { runReceipts } from "../command-line.testing.ts";
import { root } from "../project.ts";
import { installProgram } from "../runs/discovery/machines.testing.ts";
import { addOutput, newProject, read, write } from "../runs/discovery/project.testing.ts";

const workflows = ["pages", "check"].map((name) => `.github/workflows/receipts-${name}.yml`);

/** Runs the script of a named step, which both workflows must have. */
function runStep(name: string, variables = {}) {
  const step = new RegExp(`name: ${name}.*\\n(?: +if: .*\\n)? +run: \\|\\n((?: {10}.*\\n)+)`);
  const [pages, check] = workflows.map((file) => step.exec(read(file))?.[1]);
  expect(pages).toBeDefined();
  expect(check).toBe(pages);
  const env = {
    ...process.env,
    ...variables,
    GITHUB_PATH: "path.txt",
    GITHUB_OUTPUT: "output.txt",
  };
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

test("the workflows fetch Git LFS files and submodules, and create the project's virtualenv with its Python", async () => {
  newProject({ "my env/pyvenv.cfg": "version_info = 3.12.4\n" });
  const { output } = await runReceipts(root, ["init", "--site"]);
  expect(output).toContain("create my env from requirements.txt, which is missing");
  for (const file of workflows) expect(read(file)).toContain("lfs: true, submodules: recursive");
  runStep("Find the Python");
  expect(read("output.txt")).toBe("version=3.12\n");
  fs.rmSync("my env", { recursive: true });
  // Installing pip takes seconds, and nothing here has requirements.
  installProgram("python3", 'exec /usr/bin/python3 "$@" --without-pip');
  expect(runStep("Install the Python")).toMatchObject({ status: 0 });
  expect(read("path.txt")).toBe(`${fs.realpathSync("my env/bin")}\n`);
  expect(fs.existsSync("my env/bin/python")).toBe(true);
});

test("the deploy builds with the whole history, and keeps the packed site for a week", async () => {
  newProject({ "a.md": "" });
  await runReceipts(root, ["init", "--site"]);
  const [pages = "", check = ""] = workflows.map(read);
  const getFirstDepth = (text: string) => /fetch-depth: (\d+)/.exec(text)?.[1];
  expect([getFirstDepth(pages), getFirstDepth(check)]).toEqual(["0", "2"]);
  expect(pages).toMatch(/name: github-pages, path: .* retention-days: 7 /);
});

const pythonRun = (version: string) => ({ tools: [{ name: "python", version }] });

test.for([
  ["no Python", [{ tools: [{ name: "awk", version: "5.2" }] }], false, ""],
  ["a Python run", [{}, pythonRun("3.11")], false, "3.11"],
  ["a Python of any version", [pythonRun("any")], false, "3"],
  ["a recorded Python run", [{ ...pythonRun("3.11"), recorded: {} }], false, ""],
  ["a requirements file", [], true, "3"],
] as const)(
  "workflows that were written before a project had %s choose its Python",
  async ([, runs, hasRequirements, version]) => {
    newProject({ "a.md": "" });
    await runReceipts(root, ["init", "--site"]);
    write("deploy-manifest.json", JSON.stringify({ runs }));
    if (hasRequirements) write("requirements.txt", "");
    expect(runStep("Find the Python")).toMatchObject({ status: 0 });
    expect(read("output.txt")).toBe(`version=${version}\n`);
  },
);

test("workflows that were written before a project used Python install its requirements into .venv", async () => {
  newProject({ "a.md": "" });
  await runReceipts(root, ["init", "--site"]);
  write("requirements.txt", "--no-index\nmissing-library\n");
  expect(runStep("Install the Python").stderr).toContain("found for missing-library");
  expect(fs.existsSync(".venv/bin/pip")).toBe(true);
});

test.for([
  [".venv", false],
  ["my env", true],
] as const)("add warns that the workflows do not create %s: %s", async ([name, warns]) => {
  newProject({ "a.md": "" });
  await runReceipts(root, ["init", "--site"]);
  spawnSync("python3", ["-m", "venv", "--without-pip", name]);
  const add = (id: string) =>
    addOutput(id, [`${name}/bin/python`, "-c", "print(1)"], { dependency: [name] });
  expect((await add("one")).includes(`not create ${name}`)).toBe(warns);
  for (const file of workflows) fs.rmSync(file);
  await runReceipts(root, ["init", "--site"]);
  expect(await add("two")).not.toContain("not create");
});

test("the steps for a user's own Pages workflow audit the live site against the digest of the build", async () => {
  newProject({ "a.md": "", ".github/workflows/site.yml": "permissions: { pages: write }\n" });
  const { output } = await runReceipts(root, ["init", "--site"]);
  expect(output).toMatch(/id: receipts\n.*receipts audit dist .*"digest=".*GITHUB_OUTPUT/s);
  expect(output).toMatch(
    /audit https:\S+ --execution "\$DIGEST".*DIGEST: .*steps\.receipts\.outputs\.digest/s,
  );
});

const importLine = 'import proofs from "@receipts/astro";\n';
const withIntegration = `${importLine}export default { site: "https://a.invalid", integrations: [proofs()] };`;
const build = "astro build";

test.for([
  ["the integration", withIntegration, { build }, false],
  ["no integration", "export default {};", { build }, true],
  ["a commented-out call", `${importLine}const all = [\n// mdx(), proofs()\n];`, { build }, true],
  ["a conditional call", `${importLine}const all = [isLive && proofs()];`, { build }, true],
  ["only the components", withIntegration.replace("()", "({ componentsOnly })"), { build }, true],
  ["an earlier build step", withIntegration, { build: `astro check && ${build}` }, true],
  ["a prebuild script", withIntegration, { build, prebuild: "make" }, true],
  ["a postbuild script", withIntegration, { build, postbuild: "make" }, true],
  ["another configuration", withIntegration, { build: `${build} --config b.mjs` }, true],
] as const)(
  "the Pages workflow of an Astro site with %s has a rerun step only if the build may need it",
  async ([, config, scripts, reruns]) => {
    newProject({ "astro.config.mjs": config, "package.json": JSON.stringify({ scripts }) });
    await runReceipts(root, ["init", "--site"]);
    expect(read(".github/workflows/receipts-pages.yml").includes("receipts rerun")).toBe(reruns);
  },
);

const psqlRun = (version: string) => ({
  command: ["sh", "run_cells.sh", "post.cells.sql"],
  tools: [{ name: "psql", version }],
});

test.for([
  ["several notebooks", [psqlRun("98"), psqlRun("101"), psqlRun("99")], "101"],
  ["a newer recorded notebook", [psqlRun("98"), { ...psqlRun("99"), recorded: {} }], "98"],
  [
    "a race",
    [{ command: ["yichus", "race"], tools: [{ name: "PostgreSQL", version: "97" }] }],
    "97",
  ],
  ["only a command that uses psql", [{ ...psqlRun("98"), command: ["psql"] }], undefined],
] as const)("the workflows choose the PostgreSQL version for %s", async ([, runs, major]) => {
  newProject({ "a.md": "", "bin/sudo": '#!/bin/sh\necho "$@"\n', "path.txt": "" });
  fs.chmodSync("bin/sudo", 0o755);
  await runReceipts(root, ["init", "--site"]);
  write("deploy-manifest.json", JSON.stringify({ runs }));
  const step = runStep("Install PostgreSQL", { PATH: `${root}/bin:${process.env["PATH"]}` });
  expect(step.status, step.stderr).toBe(0);
  expect(/apt-get install .* postgresql-(\d+)/.exec(step.stdout)?.[1]).toBe(major);
  expect(read("path.txt")).toBe(major ? `/usr/lib/postgresql/${major}/bin\n` : "");
});
