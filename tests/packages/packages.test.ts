import { execFileSync, spawnSync } from "node:child_process";
import { hash } from "node:crypto";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { buildSync } from "esbuild";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { getRepositoryFields, readPackageJson } from "../../scripts/pack/npm-package.ts";
import { buildProgramPackage, getProgramPackage } from "../../scripts/pack/program-package.ts";
import {
  createRulesFile,
  transfer,
  useTestServer,
} from "../../solver/admission/postgres/database.testing.ts";
import { includesNightly } from "../support/nightly.ts";

const programs = ["yichus", "evenly"] as const;
const packages = path.resolve("build", "packages");

let directory: string;

beforeAll(() => {
  execFileSync("npm", ["run", "--silent", "pack"], { stdio: "ignore" });
  directory = mkdtempSync(path.join(tmpdir(), "installed-"));
  writeFileSync(path.join(directory, "package.json"), "{}\n");
  // The directory can still hold the archives of an earlier version.
  const { version } = readPackageJson("solver");
  const files = readdirSync(packages).filter((name) => name.endsWith(`-${version}.tgz`));
  const toPackageName = (file: string) => file.replace(/-[\d.]+\.tgz$/, "");
  expect(new Set(files.map(toPackageName))).toEqual(
    new Set([...programs, "receipts", "receipts-astro"]),
  );
  // `engine-package.test.ts` and `astro-example.test.ts` install the other two.
  const args = files
    .filter((name) => !name.startsWith("receipts"))
    .map((name) => path.join(packages, name));
  execFileSync("npm", ["install", "--no-audit", "--no-fund", "--offline", ...args], {
    cwd: directory,
    stdio: "ignore",
  });
});

afterAll(() => {
  rmSync(directory, { recursive: true, force: true });
});

test.each([...programs, "receipts", "receipts-astro"])(
  "npm run pack writes the same archive of %s with and without its version",
  (name) => {
    const { version } = readPackageJson("solver");
    const read = (file: string) => readFileSync(path.join(packages, file));
    expect(read(`${name}.tgz`).equals(read(`${name}-${version}.tgz`))).toBe(true);
  },
);

test("the evenly package has the migrations that the manual runs on a logical replica", () => {
  const files =
    readFileSync("docs/upgrading.md", "utf8").match(/node_modules\/evenly\/\S+\.sql/g) ?? [];
  expect(files).not.toEqual([]);
  for (const file of files)
    expect(readFileSync(path.join(directory, file), "utf8")).toBe(
      readFileSync(path.join("ledger/migrations", path.basename(file)), "utf8"),
    );
});

describe.each(programs)("%s, installed from its package into an empty directory", (program) => {
  const packageDirectory = () => path.join(directory, "node_modules", program);

  // Find the manual's code example that imports the package.
  const manual = readFileSync(
    program === "yichus" ? "docs/admit/services.md" : "docs/evenly/library.md",
    "utf8",
  );
  const example = [...manual.matchAll(/```ts\n([\s\S]*?)```/g)]
    .map(([, text = ""]) => text)
    .find((text) => text.includes(`from "${program}"`));
  test("compiles and runs the library example from its documentation, with types", () => {
    if (example === undefined) expect.fail(`The manual has no example that imports "${program}".`);
    const file = `${program}-example.mts`;
    writeFileSync(path.join(directory, file), example);
    const compiler = path.resolve("node_modules/typescript-native/bin/tsc");
    const types = [
      "--checkers",
      "1",
      "--types",
      "node",
      "--typeRoots",
      path.resolve("node_modules/@types"),
    ];
    const language = ["--strict", "--target", "es2022", "--lib", "es2022", "--module", "nodenext"];
    const run = (...args: readonly string[]) => {
      // The example reads files from this directory.
      const options = { cwd: path.join(packageDirectory(), "example"), encoding: "utf8" } as const;
      const { status, stdout, stderr } = spawnSync(process.execPath, args, options);
      return { status, stdout, stderr };
    };
    expect(run(compiler, ...language, ...types, path.join(directory, file))).toEqual({
      status: 0,
      stdout: "",
      stderr: "",
    });
    expect(run(path.join(directory, file.replace(".mts", ".mjs")))).toEqual({
      status: 0,
      stdout: expect.stringMatching(/./),
      stderr: "",
    });
  });

  test("prints its version, rejects an unknown option, and includes a man page and a licence", () => {
    const bin = path.join(directory, "node_modules", ".bin", program);
    const { version } = JSON.parse(
      readFileSync(path.join(packageDirectory(), "package.json"), "utf8"),
    );
    expect(spawnSync(bin, ["--version"], { encoding: "utf8" }).stdout).toBe(`${version}\n`);
    expect(spawnSync(bin, ["--unheard-of"]).status).toBe(2);
    const page = readFileSync(path.join(packageDirectory(), "man", `${program}.1`), "utf8");
    expect(page).toContain(".SH NAME");
    expect(page).toMatch(/Exit codes/);
    expect(existsSync(path.join(packageDirectory(), "LICENSE"))).toBe(true);
  });

  test("links to the repository of this build", () => {
    const manifest = JSON.parse(
      readFileSync(path.join(packageDirectory(), "package.json"), "utf8"),
    );
    const { repository, homepage, bugs } = manifest;
    const workspace = program === "yichus" ? "solver" : "ledger";
    expect({ repository, homepage, bugs }).toEqual(getRepositoryFields(workspace));
  });

  test("contains no TypeScript except declaration files", () => {
    const names = readdirSync(packageDirectory(), { recursive: true }).map(String);
    const ownFiles = names.filter((name) => !name.startsWith("node_modules"));
    expect(ownFiles.filter((name) => /(?<!\.d)\.[cm]?ts$/.test(name))).toEqual([]);
  });
});

test("the first Bosatsu program in the yichus README passes its tests and the format check", () => {
  const readme = readFileSync(path.join(directory, "node_modules/yichus/README.md"), "utf8");
  writeFileSync(
    path.join(directory, "till.bosatsu"),
    /```bosatsu\n([\s\S]*?)```/.exec(readme)?.[1] ?? "",
  );
  const runYichus = (...args: readonly string[]) => {
    const bin = path.join(directory, "node_modules/.bin/yichus");
    return spawnSync(bin, [...args, "till.bosatsu"], { cwd: directory, encoding: "utf8" });
  };
  expect(runYichus("test")).toMatchObject({ status: 0, stderr: "" });
  expect(runYichus("test").stdout).toContain("Shop/Till: 2 passed");
  expect(runYichus("eval", 'total([Item("jam", 5)])').stdout).toBe("5\n");
  expect(runYichus("fmt", "--check").status).toBe(0);
});

test("yichus/race finds a race where ES modules cannot be loaded, as in Jest", () => {
  const script = `require("yichus/race").expectNoRace({
    schema: "create table seats (who text)",
    calls: Object.fromEntries(["ana", "ben"].map((who) => [who, async (pool) => {
      const { rowCount } = await pool.query("select from seats");
      if (rowCount === 0) await pool.query("insert into seats values ($1)", [who]);
    }])),
  }).catch((error) => console.log(error.message));`;
  writeFileSync(path.join(directory, "race.cjs"), script);
  const args = ["--no-experimental-require-module", "race.cjs"];
  expect(spawnSync(process.execPath, args, { cwd: directory, encoding: "utf8" })).toMatchObject({
    stderr: "",
    stdout: expect.stringContaining("interleavings of ana and ben fail"),
  });
  // Jest rejects import() too.
  const bundle = readFileSync(path.join(directory, "node_modules/yichus/bin/race.cjs"), "utf8");
  expect(bundle.match(/\bimport\(.*/g)).toBeNull();
});

describe("on a server", async () => {
  const { createDatabase, server } = await useTestServer();
  const runNode = (...args: readonly string[]) =>
    spawnSync(process.execPath, args, { cwd: directory, encoding: "utf8" });
  /** Bundles a script with esbuild's defaults for Node, into a directory that has no packages. */
  const bundle = (contents: string) => {
    const outfile = path.join(mkdtempSync(path.join(tmpdir(), "bundle-")), "service.cjs");
    onTestFinished(() => rmSync(path.dirname(outfile), { recursive: true }));
    const stdin = { contents, resolveDir: directory };
    expect(buildSync({ stdin, outfile, bundle: true, platform: "node" }).warnings).toEqual([]);
    return outfile;
  };

  test.for([
    [
      "where ES modules cannot be loaded, as in Jest",
      (script: string) => ["--no-experimental-require-module", "--eval", script],
    ],
    ["in a CommonJS bundle", (script: string) => [bundle(script)]],
  ] as const)("yichus/postgres admits an operation %s", async ([, toArgs]) => {
    const { url: database } = await createDatabase();
    const options = {
      database,
      sources: [createRulesFile()],
      table: "accounts",
      keyColumn: "account",
      balanceColumn: "balance",
      idsTable: "applied_ids",
    };
    const script = `require("yichus/postgres").openAdmitter(${JSON.stringify(options)}).then(async ({ submit, close }) => {
      console.log((await submit(${JSON.stringify(transfer("rent", "ann", "bo", 10))})).verdict);
      await close();
    });`;
    expect(runNode(...toArgs(script))).toMatchObject({ status: 0, stdout: "admitted\n" });
  });

  test("require and import give one AdmissionError, in Node and in a bundle", () => {
    const script = `import("yichus/postgres").then(({ AdmissionError }) =>
      console.log(String(AdmissionError === require("yichus/postgres").AdmissionError)));`;
    for (const args of [["--eval", script], [bundle(script)]])
      expect(runNode(...args).stdout).toBe("true\n");
  });

  test("evenly records an expense in a CommonJS bundle", () => {
    const script = `import { add, addPeople, balances, migrate, open, orThrow } from "evenly";
      (async () => {
        const location = { server: ${JSON.stringify(server.url())} };
        const now = () => ({ at: new Date().toISOString(), seed: crypto.randomUUID() });
        orThrow(await migrate(location));
        const ledger = orThrow(await open(location));
        orThrow(await addPeople(ledger, { group: "Flat", members: ["Ann", "Bea"] }, now()));
        orThrow(await add(ledger, { group: "Flat", title: "Supper", amount: "12 EUR", paid: "Ann" }, now()));
        console.log(orThrow(await balances(ledger, { group: "Flat" })).find(({ name }) => name === "Ann").text);
        await ledger.close();
      })();`;
    expect(runNode(bundle(script))).toMatchObject({ stderr: "", stdout: "6.00 EUR\n" });
  });
});

test("the types of each entry of yichus and evenly resolve with moduleResolution node10", () => {
  const imports = ["yichus", "yichus/postgres", "yichus/race", "evenly"].map(
    (name, index) => `export * as module${index} from "${name}";\n`,
  );
  writeFileSync(path.join(directory, "node10.ts"), imports.join(""));
  // The native compiler no longer has this mode.
  const compiler = path.resolve("node_modules/typescript/bin/tsc");
  const options = "--noEmit --strict --skipLibCheck --lib es2022 --ignoreDeprecations 6.0";
  const mode = "--module commonjs --moduleResolution node10";
  const args = [compiler, ...`${options} ${mode} node10.ts`.split(" ")];
  expect(spawnSync(process.execPath, args, { cwd: directory, encoding: "utf8" })).toMatchObject({
    stdout: "",
    status: 0,
  });
});

describe("the repository fields of a package", () => {
  const getFieldsForUrl = (url: string) => {
    vi.stubEnv("RECEIPTS_REPOSITORY", url);
    vi.stubEnv("GITHUB_REPOSITORY", "");
    try {
      return getRepositoryFields("solver");
    } finally {
      vi.unstubAllEnvs();
    }
  };

  test.each(["", "/", ".git"])("are the same for a repository URL that ends in %j", (suffix) => {
    expect(getFieldsForUrl(`https://git.example/r${suffix}`)).toEqual({
      repository: { type: "git", url: "git+https://git.example/r.git", directory: "solver" },
      homepage: "https://git.example/r#readme",
      bugs: { url: "https://git.example/r/issues" },
    });
  });

  test("are omitted when the repository URL is unknown", () => {
    expect(getFieldsForUrl("")).toEqual({});
  });
});

if (includesNightly)
  test("two concurrent builds of a package give the same bytes as a single build", async () => {
    const first = buildProgramPackage("evenly");
    // The second starts while the first is writing its bundle.
    const second = sleep(300).then(() => buildProgramPackage("evenly"));
    const digests = (await Promise.all([first, second, getProgramPackage("evenly")])).map(
      ({ bytes }) => hash("sha256", bytes),
    );
    expect(new Set(digests).size).toBe(1);
  });
