import { execFileSync, spawnSync } from "node:child_process";
import { hash } from "node:crypto";
import {
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { repositoryFields } from "../../scripts/pack/npm-package.ts";
import { makePackage, programPackage } from "../../scripts/pack/program-package.ts";

const programs = ["yichus", "evenly"] as const;
const packages = path.resolve("build", "packages");

let folder: string;

beforeAll(() => {
  execFileSync("npm", ["run", "--silent", "pack"], { stdio: "ignore" });
  folder = mkdtempSync(path.join(tmpdir(), "installed-"));
  writeFileSync(path.join(folder, "package.json"), "{}\n");
  const files = readdirSync(packages).filter((name) => name.endsWith(".tgz"));
  const nameOf = (file: string) => file.replace(/-[\d.]+\.tgz$/, "");
  expect(new Set(files.map(nameOf))).toEqual(new Set([...programs, "receipts", "receipts-astro"]));
  // `engine-package.test.ts` and `astro-example.test.ts` install the other two.
  const args = files
    .filter((name) => !name.startsWith("receipts"))
    .map((name) => path.join(packages, name));
  execFileSync("npm", ["install", "--no-audit", "--no-fund", "--offline", ...args], {
    cwd: folder,
    stdio: "ignore",
  });
});

afterAll(() => {
  rmSync(folder, { recursive: true, force: true });
});

/** Every Node on the search path: the one of this repository, and often an older one that npm runs on. */
function nodes(): readonly string[] {
  const folders = (process.env["PATH"] ?? "").split(path.delimiter);
  const found = [process.execPath, ...folders.map((each) => path.join(each, "node"))];
  return [...new Set(found.filter((file) => existsSync(file)).map((file) => realpathSync(file)))];
}

describe.each(programs)("%s, installed from its package into an empty folder", (program) => {
  const home = () => path.join(folder, "node_modules", program);

  test("prints the same output for its example on every installed Node", () => {
    const commands = {
      yichus:
        "admit ledger.bosatsu ledger.spec.bosatsu ledger_handlers.bosatsu --batch batch-sample.json --explain",
      evenly: "settle-up --events events.json",
    };
    const script = `cd node_modules/${program}/example && npx --no -- ${program} ${commands[program]}`;
    const said = nodes().map((node) => {
      const { status, stdout, stderr } = spawnSync("sh", ["-e", "-c", script], {
        cwd: folder,
        encoding: "utf8",
        env: {
          ...process.env,
          PATH: [path.dirname(node), process.env["PATH"]].join(path.delimiter),
        },
      });
      return { status, stdout, stderr };
    });
    expect(said[0]).toMatchObject({ status: 0, stderr: "" });
    for (const other of said) expect(other).toEqual(said[0]);
  });

  // The example that imports the package itself.
  const manual = readFileSync(
    program === "yichus" ? "docs/admit/library.md" : "docs/evenly/library.md",
    "utf8",
  );
  const example = [...manual.matchAll(/```ts\n([\s\S]*?)```/g)]
    .map(([, text = ""]) => text)
    .find((text) => text.includes(`from "${program}"`));
  test("gives another program what its README imports, with types", () => {
    if (example === undefined) expect.fail(`library.md has no example that imports "${program}".`);
    const file = `${program}-example.mts`;
    writeFileSync(path.join(folder, file), example);
    const compiler = path.resolve("node_modules/typescript-native/bin/tsc");
    const types = [
      "--checkers",
      "1",
      "--types",
      "node",
      "--typeRoots",
      path.resolve("node_modules/@types"),
    ];
    const language = ["--strict", "--target", "es2022", "--module", "nodenext"];
    const run = (...args: readonly string[]) => {
      // Where the files lie that an example reads.
      const options = { cwd: path.join(home(), "example"), encoding: "utf8" } as const;
      const { status, stdout, stderr } = spawnSync(process.execPath, args, options);
      return { status, stdout, stderr };
    };
    expect(run(compiler, ...language, ...types, path.join(folder, file))).toEqual({
      status: 0,
      stdout: "",
      stderr: "",
    });
    expect(run(path.join(folder, file.replace(".mts", ".mjs")))).toEqual({
      status: 0,
      stdout: expect.stringMatching(/./),
      stderr: "",
    });
  });

  test("says its version, refuses what it does not know, and brings a manual page", () => {
    const bin = path.join(folder, "node_modules", ".bin", program);
    const { version } = JSON.parse(readFileSync(path.join(home(), "package.json"), "utf8"));
    expect(spawnSync(bin, ["--version"], { encoding: "utf8" }).stdout).toBe(`${version}\n`);
    expect(spawnSync(bin, ["--unheard-of"]).status).toBe(2);
    const page = readFileSync(path.join(home(), "man", `${program}.1`), "utf8");
    expect(page).toContain(".SH NAME");
    expect(page).toMatch(/Exit codes/);
    expect(existsSync(path.join(home(), "LICENSE"))).toBe(true);
  });

  test("links to the repository of this build", () => {
    const manifest = JSON.parse(readFileSync(path.join(home(), "package.json"), "utf8"));
    const { repository, homepage, bugs } = manifest;
    const workspace = program === "yichus" ? "solver" : "ledger";
    expect({ repository, homepage, bugs }).toEqual(repositoryFields(workspace));
  });

  test("has no TypeScript in it but the types of what it exports", () => {
    const names = readdirSync(home(), { recursive: true }).map(String);
    const ours = names.filter((name) => !name.startsWith("node_modules"));
    expect(ours.filter((name) => /(?<!\.d)\.[cm]?ts$/.test(name))).toEqual([]);
  });
});

test("the first program of the README of yichus passes its tests, in the style of the language", () => {
  const readme = readFileSync(path.join(folder, "node_modules/yichus/README.md"), "utf8");
  writeFileSync(
    path.join(folder, "till.bosatsu"),
    /```bosatsu\n([\s\S]*?)```/.exec(readme)?.[1] ?? "",
  );
  const said = (...words: readonly string[]) => {
    const bin = path.join(folder, "node_modules/.bin/yichus");
    return spawnSync(bin, [...words, "till.bosatsu"], { cwd: folder, encoding: "utf8" });
  };
  expect(said("test")).toMatchObject({ status: 0, stderr: "" });
  expect(said("test").stdout).toContain("Shop/Till: 2 passed");
  expect(said("eval", 'total([Item("jam", 5)])').stdout).toBe("5\n");
  expect(said("fmt", "--check").status).toBe(0);
});

test("yichus/race finds a race where ES modules cannot be loaded, as in Jest", () => {
  const script = `require("yichus/race").expectNoRace({
    schema: "create table seats (who text)",
    calls: Object.fromEntries(["ana", "ben"].map((who) => [who, async (pool) => {
      const { rowCount } = await pool.query("select from seats");
      if (rowCount === 0) await pool.query("insert into seats values ($1)", [who]);
    }])),
  }).catch((error) => console.log(error.message));`;
  writeFileSync(path.join(folder, "race.cjs"), script);
  const args = ["--no-experimental-require-module", "race.cjs"];
  expect(spawnSync(process.execPath, args, { cwd: folder, encoding: "utf8" })).toMatchObject({
    stderr: "",
    stdout: expect.stringContaining("interleavings of ana and ben fail"),
  });
  // Jest rejects import() too.
  const bundle = readFileSync(path.join(folder, "node_modules/yichus/bin/race.cjs"), "utf8");
  expect(bundle.match(/\bimport\(.*/g)).toBeNull();
});

test("the types of each entry of yichus and evenly resolve with moduleResolution node10", () => {
  const imports = ["yichus", "yichus/postgres", "yichus/race", "evenly"].map(
    (name, index) => `export * as module${index} from "${name}";\n`,
  );
  writeFileSync(path.join(folder, "node10.ts"), imports.join(""));
  // The native compiler no longer has this mode.
  const compiler = path.resolve("node_modules/typescript/bin/tsc");
  const options = "--noEmit --strict --skipLibCheck --lib es2022 --ignoreDeprecations 6.0";
  const mode = "--module commonjs --moduleResolution node10";
  const args = [compiler, ...`${options} ${mode} node10.ts`.split(" ")];
  expect(spawnSync(process.execPath, args, { cwd: folder, encoding: "utf8" })).toMatchObject({
    stdout: "",
    status: 0,
  });
});

describe("the repository fields of a package", () => {
  const fieldsWith = (address: string) => {
    vi.stubEnv("RECEIPTS_REPOSITORY", address);
    vi.stubEnv("GITHUB_REPOSITORY", "");
    try {
      return repositoryFields("solver");
    } finally {
      vi.unstubAllEnvs();
    }
  };

  test.each(["", "/", ".git"])("are the same for an address that ends in %j", (ending) => {
    expect(fieldsWith(`https://git.example/r${ending}`)).toEqual({
      repository: { type: "git", url: "git+https://git.example/r.git", directory: "solver" },
      homepage: "https://git.example/r#readme",
      bugs: { url: "https://git.example/r/issues" },
    });
  });

  test("are omitted when the address is unknown", () => {
    expect(fieldsWith("")).toEqual({});
  });
});

test("two builds of one package that overlap give the same bytes as one build alone", async () => {
  const first = makePackage("evenly");
  // The second starts while the first is writing its bundle.
  const second = sleep(300).then(() => makePackage("evenly"));
  const digests = (await Promise.all([first, second, programPackage("evenly")])).map(({ bytes }) =>
    hash("sha256", bytes),
  );
  expect(new Set(digests).size).toBe(1);
});
