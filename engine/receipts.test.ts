import { spawnSync } from "node:child_process";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import os from "node:os";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, beforeEach, describe, expect, test } from "vitest";

// These tests run the command as an author does, in a directory outside this repository.

const program = fileURLToPath(new URL("./receipts.mjs", import.meta.url));
const scratch = realpathSync(mkdtempSync(path.join(os.tmpdir(), "receipts-author-")));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

let folder = "";
let made = 0;
beforeEach(() => {
  made += 1;
  folder = path.join(scratch, `project-${made}`);
  mkdirSync(folder);
});

function receipts(...args: readonly string[]) {
  const { CI: _ci, GITHUB_ACTIONS: _actions, ...env } = process.env;
  const ran = spawnSync(process.execPath, [program, ...args], {
    cwd: folder,
    encoding: "utf8",
    // Version managers put slow launchers in front of the system's Python.
    env: { ...env, PATH: `/usr/bin${path.delimiter}${env["PATH"]}` },
  });
  return { status: ran.status, out: ran.stdout, said: `${ran.stdout}${ran.stderr}` };
}

const write = (name: string, text: string) => writeFileSync(path.join(folder, name), text);
const read = (name: string) => readFileSync(path.join(folder, name), "utf8");

const table = "city,people\nKyoto,1463723\nNara,354630\n";
const script = `import csv, json, sys
from shapes import bar
rows = list(csv.DictReader(open(sys.argv[1])))
total = sum(int(row["people"]) for row in rows)
json.dump({"cities": len(rows), "people": total}, open("people.json", "w"))
open("plot.svg", "w").write("".join(bar(int(row["people"])) for row in rows))
open("table.csv", "w").write("city,share\\n" + "".join(f"{r['city']},{int(r['people'])*100//total}\\n" for r in rows))
`;

/** Copies a fixture into an empty directory. `make` builds the fixture on the first call only. */
function layOut(name: string, make: () => void): void {
  const kept = path.join(scratch, name);
  if (!existsSync(kept)) {
    make();
    cpSync(folder, kept, { recursive: true });
  }
  cpSync(kept, folder, { recursive: true });
}

function emptyProject(): void {
  layOut("empty", () => expect(receipts("init").status).toBe(0));
}

function acceptedProject(): void {
  layOut("accepted", () => {
    project();
    expect(receipts("accept").status).toBe(0);
  });
}

function project(): void {
  layOut("added", () => {
    emptyProject();
    write("cities.csv", table);
    write("people.py", script);
    write("shapes.py", "def bar(height): return f'<rect height=\"{height}\"/>'\n");
    receipts("add", "cities/people", "--", "python3", "people.py", "cities.csv");
  });
}

describe("a new project", () => {
  test("add records a command's inputs, outputs and tools in the manifest", () => {
    project();
    const [run] = JSON.parse(read("deploy-manifest.json")).runs;
    const names = (list: readonly { readonly name: string }[]) => list.map(({ name }) => name);
    expect(names(run.materials)).toEqual(["cities.csv", "people.py", "shapes.py"]);
    expect(run.products).toEqual([
      { name: "people.json", mediaType: "application/json" },
      { name: "plot.svg", mediaType: "image/svg+xml" },
      { name: "table.csv", mediaType: "text/csv" },
    ]);
    expect(run.tools).toEqual([{ name: "python3", version: expect.stringMatching(/^3\.\d+$/) }]);
    expect(receipts("rerun").said).toContain("unknown: cities/people");
  });

  test("rerun rejects a changed cell, and shows its location and both values", () => {
    acceptedProject();
    expect(receipts("rerun").status).toBe(0);
    write("cities.csv", table.replace("354630", "354631"));
    const { status, said: message } = receipts("rerun");
    expect([status, message]).toEqual([1, expect.stringContaining("/people: 1818353 → 1818354")]);
    expect(receipts("publish", "site").status).toBe(1);
    expect(existsSync(path.join(folder, "site"))).toBe(false);
  });

  test("a published directory passes audit.mjs and audit --rerun", () => {
    acceptedProject();
    expect(receipts("publish", "site").status).toBe(0);
    const auditor = path.join(folder, "site", "audit.mjs");
    expect(spawnSync(process.execPath, [auditor]).status).toBe(0);
    expect(receipts("audit", "site", "--rerun").said).toContain("same     cities/people");
    write("site/artifacts/cities/people/people.json", "{}");
    expect(spawnSync(process.execPath, [auditor]).status).toBe(1);
  });
});

test("the API's deprecated names behave like their replacements", () => {
  acceptedProject();
  const script = `import { writeFileSync } from "node:fs";
    import { NotGood, refresh, ResultMismatchError } from "${new URL("./index.ts", import.meta.url)}";
    const { runs } = await refresh({ all: true, log: (line) => console.log("log", line) });
    const { judged } = await refresh({ all: true, tell: (line) => console.log("tell", line) });
    console.log(runs[0].id, runs[0].verdict, judged[0].row.id);
    writeFileSync("cities.csv", "city,people\\nKobe,1\\n");
    const error = await refresh({}).catch((thrown) => thrown);
    console.log(error instanceof ResultMismatchError, error instanceof NotGood);`;
  const ran = spawnSync(process.execPath, ["--input-type=module", "-e", script], {
    cwd: folder,
    encoding: "utf8",
  });
  expect(ran.stdout).toMatch(/^log Sandbox: (bubblewrap|none) \(1 run\)\.$/m);
  expect(ran.stdout.replace(/^\w+ (Sandbox:|Without bubblewrap).*\n/gm, ""), ran.stderr).toBe(
    "log 1 run, 1 good\ntell 1 run, 1 good\ncities/people good cities/people\ntrue true\n",
  );
});

test("publish refuses the project's own directory, and one with a user's file at a published path", () => {
  acceptedProject();
  mkdirSync(path.join(folder, "public", "sources"), { recursive: true });
  write("public/sources/cities.csv", "mine");
  for (const copy of [".", "public"]) {
    const { status, said: message } = receipts("publish", copy);
    expect([status, message]).toEqual([2, expect.stringContaining("already exists")]);
  }
  expect(read("public/sources/cities.csv")).toBe("mine");
  expect(existsSync(path.join(folder, "public", "SHA256SUMS"))).toBe(false);
});

test.for(["rerun.json", "reuse.json", "cities/people/people.json"])(
  "rerun succeeds and rewrites a truncated artifacts/%s",
  (name) => {
    acceptedProject();
    write(`.receipts/artifacts/${name}`, read(`.receipts/artifacts/${name}`).slice(0, 10));
    const { status, said: message } = receipts("rerun");
    expect(status, message).toBe(0);
    expect(JSON.parse(read(`.receipts/artifacts/${name}`))).toBeTypeOf("object");
  },
);

describe("the run cache", () => {
  const clock = "import time; print(time.time_ns())\n";
  /** `add` refuses a command that prints the time, so the run is declared by hand. */
  const addClock = (...inputs: readonly string[]) => {
    const run = {
      id: "now/clock",
      title: { en: "Clock" },
      directory: ".",
      command: ["python3", "job.py"],
      exitCode: 0,
      materials: [...inputs, "job.py"].map((name) => ({ name })),
      products: [],
      byproducts: [{ name: "stdout" }],
      requires: [],
      pages: [],
    };
    write("deploy-manifest.json", JSON.stringify({ schema: "receipts.manifest/1", runs: [run] }));
    write("job.py", clock);
    receipts("rerun");
  };
  const result = () => read(".receipts/artifacts/now/clock/stdout.txt");

  test("reuses a run until its inputs, its command or its outputs change", () => {
    emptyProject();
    write("cities.csv", table);
    addClock("cities.csv");
    const first = result();
    receipts("rerun");
    expect(result()).toBe(first);
    write("cities.csv", `${table}Kobe,1\n`);
    receipts("rerun");
    const second = result();
    expect(second).not.toBe(first);
    write(".receipts/artifacts/now/clock/stdout.txt", "other");
    receipts("rerun");
    expect(result()).not.toMatch(/other/);
    const third = result();
    receipts("rerun", "--all");
    expect(result()).not.toBe(third);
  });

  test("does not reuse a failed run", () => {
    emptyProject();
    addClock();
    write("job.py", `${read("job.py")}exit(3)\n`);
    expect(receipts("rerun").said).toContain("1 fail");
    const first = result();
    receipts("rerun");
    expect(result()).not.toBe(first);
  });

  test("a result that depends on a clock cannot be accepted", () => {
    emptyProject();
    addClock();
    const { status, said: message } = receipts("accept");
    expect([status, message]).toEqual([1, expect.stringContaining("in a second execution")]);
  });
});

describe("figures in Markdown", () => {
  const text = `All have <!-- receipts cities/people people.json /people -->?<!-- /receipts --> people.

<!-- receipts cities/people table.csv --><!-- /receipts -->
`;

  test("are written by accept, and fail a rerun when they are stale", () => {
    acceptedProject();
    write("README.md", text);
    receipts("accept");
    expect(
      read("README.md"),
    ).toBe(`All have <!-- receipts cities/people people.json /people -->1818353<!-- /receipts --> people.

<!-- receipts cities/people table.csv -->

| city | share |
| --- | --- |
| Kyoto | 80 |
| Nara | 19 |

<!-- /receipts -->
`);
    expect(receipts("rerun").status).toBe(0);
    write("README.md", read("README.md").replace("1818353", "2000000"));
    const { status, said: message } = receipts("rerun");
    expect(status).toBe(1);
    expect(message).toContain(
      "README.md:1: cities/people people.json /people is 1818353; the text says 2000000",
    );
  });

  test("accept and rerun warn about markers that are not checked, and ignore ordinary comments", () => {
    acceptedProject();
    const [line = ""] = text.split("\n");
    write("page.qmd", `${line}\n\n    ${line}\n`);
    write("page.mdx", line);
    write("page.ipynb", JSON.stringify({ cells: [{ source: [`${line}\n`] }] }, null, 4));
    writeFileSync(path.join(folder, "shop.md"), Buffer.from("<!-- Receipts -->\ncafé", "latin1"));
    for (const command of ["accept", "rerun"]) {
      const { status, said: message } = receipts(command);
      expect(status).toBe(0);
      expect(message).toContain("page.qmd:3: warning: the marker is not checked");
      expect(message).toContain("page.mdx:1: warning: markers in MDX files and notebooks are not");
      expect(message).toContain(
        "page.ipynb:5: warning: markers in MDX files and notebooks are not",
      );
    }
    expect(read("page.qmd")).toBe(`${line.replace("?", "1818353")}\n\n    ${line}\n`);
  });

  test("accept fills hidden directories, skips ignored ones, and fails on files that are not UTF-8", () => {
    acceptedProject();
    write(".gitignore", `${read(".gitignore")}.venv\n`);
    for (const directory of [".github", ".venv", "docs/build"]) {
      mkdirSync(path.join(folder, directory), { recursive: true });
      write(`${directory}/README.md`, text);
    }
    const western = Buffer.from(`Title\ncafé ${text}`, "latin1");
    writeFileSync(path.join(folder, "western.md"), western);
    writeFileSync(path.join(folder, "wide.md"), Buffer.from(text, "utf16le"));
    const { status, said: message } = receipts("accept");
    expect(status).toBe(1);
    expect(message).toContain("western.md:2: the file has markers, but is in Windows-1252");
    expect(message).toContain("wide.md:1: the file has markers, but is in UTF-16");
    expect(readFileSync(path.join(folder, "western.md"))).toEqual(western);
    expect(read(".github/README.md")).toContain("1818353");
    expect(read("docs/build/README.md")).toContain("1818353");
    expect(read(".venv/README.md")).toBe(text);
  });

  test("markers in a nested project are neither checked nor rewritten", () => {
    acceptedProject();
    mkdirSync(path.join(folder, "nested"));
    write("nested/deploy-manifest.json", read("deploy-manifest.json"));
    write("nested/README.md", text);
    expect(receipts("rerun").status).toBe(0);
    expect(receipts("accept").status).toBe(0);
    expect(read("nested/README.md")).toBe(text);
  });

  test("markers in a directory that was published into are still checked, except in its sources/", () => {
    acceptedProject();
    expect(receipts("publish", "docs").status).toBe(0);
    write("docs/index.md", text);
    write("docs/sources/copy.md", text);
    const { status, said: message } = receipts("rerun");
    expect([status, message]).toEqual([1, expect.stringContaining("docs/index.md:1:")]);
    expect(message).not.toContain("copy.md");
  });
});

describe("invalid usage is rejected, and nothing is written", () => {
  test.for([
    ["rerun without a project", ["rerun"], "Run `receipts init`"],
    ["accept without a project", ["accept"], "Run `receipts init`"],
  ] as const)("%s", ([, args, message]) => {
    const { status, said } = receipts(...args);
    expect([status, said]).toEqual([2, expect.stringContaining(message)]);
  });

  test.for([
    ["an id of one word", ["people", "--", "true"], "lower-case words joined by /"],
    [
      "a program that is not there",
      ["a/b", "--", "no-such-program"],
      "program no-such-program was not found",
    ],
    [
      "a command that fails",
      ["a/b", "--", "sh", "-c", "echo oh; exit 3"],
      "exited with code 3, expected 0",
    ],
    [
      "one that changes what it reads",
      ["a/b", "--", "sh", "-c", "echo 1 >> cities.csv"],
      "modifies its input cities.csv",
    ],
  ] as const)("add: %s", ([, args, message]) => {
    emptyProject();
    write("cities.csv", table);
    const before = read("deploy-manifest.json");
    const { status, said } = receipts("add", ...args);
    expect([status, said]).toEqual([2, expect.stringContaining(message)]);
    expect([read("deploy-manifest.json"), read("cities.csv")]).toEqual([before, table]);
  });
});
