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
import { afterAll, beforeEach, describe, expect, test } from "vitest";
import { runReceipts } from "./command-line.testing.ts";

// These tests type commands as an author does, in a directory outside this repository.

const scratch = realpathSync(mkdtempSync(path.join(os.tmpdir(), "receipts-author-")));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

let folder = "";
let made = 0;
beforeEach(() => {
  made += 1;
  folder = path.join(scratch, `project-${made}`);
  mkdirSync(folder);
});

// Version managers put slow launchers in front of the system's Python.
const PATH = `/usr/bin${path.delimiter}${process.env["PATH"]}`;
const receipts = (...args: readonly string[]) => runReceipts(folder, args, { PATH });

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

const awkScript = `NR > 1 { city[NR] = $1; people[NR] = $2; total += $2 }
END {
  printf "{\\"people\\": %d}", total > "people.json"
  print "city,share" > "table.csv"
  for (at = 2; at <= NR; at++) print city[at] "," int(people[at] * 100 / total) > "table.csv"
}`;

/** Copies a fixture into an empty directory. `make` builds the fixture on the first call only. */
async function layOut(name: string, make: () => Promise<void>): Promise<void> {
  const kept = path.join(scratch, name);
  if (!existsSync(kept)) {
    await make();
    cpSync(folder, kept, { recursive: true });
  }
  cpSync(kept, folder, { recursive: true });
}

async function emptyProject(): Promise<void> {
  await layOut("empty", async () => expect((await receipts("init")).status).toBe(0));
}

/** awk starts faster than Python, and most tests only need accepted results. */
async function acceptedProject(): Promise<void> {
  await layOut("accepted", async () => {
    await emptyProject();
    write("cities.csv", table);
    write("people.awk", awkScript);
    await receipts("add", "cities/people", "--", "awk", "-F,", "-f", "people.awk", "cities.csv");
    expect((await receipts("accept")).status).toBe(0);
  });
}

describe("a new project", () => {
  test("add records a command's inputs, outputs and tools in the manifest", async () => {
    await emptyProject();
    write("cities.csv", table);
    write("people.py", script);
    write("shapes.py", "def bar(height): return f'<rect height=\"{height}\"/>'\n");
    const command = ["python3", "-S", "people.py", "cities.csv"];
    expect((await receipts("add", "cities/people", "--", ...command)).output).toContain(
      "To keep one private: npx --no -- receipts accept cities/people --withhold FILE",
    );
    const [run] = JSON.parse(read("deploy-manifest.json")).runs;
    const names = (list: readonly { readonly name: string }[]) => list.map(({ name }) => name);
    expect(names(run.materials)).toEqual(["cities.csv", "people.py", "shapes.py"]);
    expect(run.products).toEqual([
      { name: "people.json", mediaType: "application/json" },
      { name: "plot.svg", mediaType: "image/svg+xml" },
      { name: "table.csv", mediaType: "text/csv" },
    ]);
    expect(run.tools).toEqual([{ name: "python3", version: expect.stringMatching(/^3\.\d+$/) }]);
    expect((await receipts("rerun")).output).toContain("unknown: cities/people");
    expect((await receipts("accept")).output).toMatch(/^new +cities\/people exit 0/m);
  });

  test("rerun rejects a changed cell, and shows its location and both values", async () => {
    await acceptedProject();
    expect((await receipts("rerun")).status).toBe(0);
    write("cities.csv", table.replace("354630", "354631"));
    const { status, output: message } = await receipts("rerun");
    expect([status, message]).toEqual([1, expect.stringContaining("/people: 1818353 → 1818354")]);
    expect((await receipts("publish", "site")).status).toBe(1);
    expect(existsSync(path.join(folder, "site"))).toBe(false);
  });

  test("a published directory passes audit.mjs and audit --rerun", async () => {
    await acceptedProject();
    expect((await receipts("publish", "site")).status).toBe(0);
    const auditor = path.join(folder, "site", "audit.mjs");
    expect(spawnSync(process.execPath, [auditor]).status).toBe(0);
    expect((await receipts("audit", "site", "--rerun")).output).toContain(
      "reproduced cities/people",
    );
    write("site/artifacts/cities/people/people.json", "{}");
    expect(spawnSync(process.execPath, [auditor]).status).toBe(1);
  });
});

test("refresh logs its report, returns the verdicts, and throws if a result differs", async () => {
  await acceptedProject();
  const script = `import { writeFileSync } from "node:fs";
    import { refresh, ResultMismatchError } from "${new URL("./index.ts", import.meta.url)}";
    const { runs } = await refresh({ all: true, log: (line) => console.log("log", line) });
    console.log(runs[0].id, runs[0].verdict);
    writeFileSync("cities.csv", "city,people\\nKobe,1\\n");
    const error = await refresh({}).catch((thrown) => thrown);
    console.log(error instanceof ResultMismatchError);`;
  const ran = spawnSync(process.execPath, ["--input-type=module", "-e", script], {
    cwd: folder,
    encoding: "utf8",
    env: { ...process.env, PATH },
  });
  expect(ran.stdout).toMatch(/^log Sandbox: (bubblewrap|none) \(1 run\)\.$/m);
  expect(ran.stdout.replace(/^\w+ (Sandbox:|Without bubblewrap).*\n/gm, ""), ran.stderr).toBe(
    "log 1 run, 1 good\ncities/people good\ntrue\n",
  );
});

test("publish refuses the project's own directory, and one with a user's file at a published path", async () => {
  await acceptedProject();
  mkdirSync(path.join(folder, "public", "sources"), { recursive: true });
  write("public/sources/cities.csv", "mine");
  for (const copy of [".", "public"]) {
    const { status, output: message } = await receipts("publish", copy);
    expect([status, message]).toEqual([2, expect.stringContaining("already exists")]);
  }
  expect(read("public/sources/cities.csv")).toBe("mine");
  expect(existsSync(path.join(folder, "public", "SHA256SUMS"))).toBe(false);
});

test.for(["rerun.json", "reuse.json", "cities/people/people.json"])(
  "rerun succeeds and rewrites a truncated artifacts/%s",
  async (name) => {
    await acceptedProject();
    write(`.receipts/artifacts/${name}`, read(`.receipts/artifacts/${name}`).slice(0, 10));
    const { status, output: message } = await receipts("rerun");
    expect(status, message).toBe(0);
    expect(JSON.parse(read(`.receipts/artifacts/${name}`))).toBeTypeOf("object");
  },
);

describe("the run cache", () => {
  const clock = "import time; print(time.time_ns())\n";
  /** `add` refuses a command that prints the time, so the run is declared by hand. */
  const addClock = async (...inputs: readonly string[]) => {
    const run = {
      id: "now/clock",
      title: { en: "Clock" },
      directory: ".",
      command: ["python3", "-S", "job.py"],
      exitCode: 0,
      materials: [...inputs, "job.py"].map((name) => ({ name })),
      products: [],
      byproducts: [{ name: "stdout" }],
      requires: [],
      pages: [],
    };
    write("deploy-manifest.json", JSON.stringify({ schema: "receipts.manifest/1", runs: [run] }));
    write("job.py", clock);
    await receipts("rerun");
  };
  const result = () => read(".receipts/artifacts/now/clock/stdout.txt");

  test("reuses a run until its inputs, its command or its outputs change", async () => {
    await emptyProject();
    write("cities.csv", table);
    await addClock("cities.csv");
    const first = result();
    await receipts("rerun");
    expect(result()).toBe(first);
    write("cities.csv", `${table}Kobe,1\n`);
    await receipts("rerun");
    const second = result();
    expect(second).not.toBe(first);
    write(".receipts/artifacts/now/clock/stdout.txt", "other");
    await receipts("rerun");
    expect(result()).not.toMatch(/other/);
    const third = result();
    await receipts("rerun", "--all");
    expect(result()).not.toBe(third);
  });

  test("does not reuse a failed run", async () => {
    await emptyProject();
    await addClock();
    write("job.py", `${read("job.py")}exit(3)\n`);
    expect((await receipts("rerun")).output).toContain("1 fail");
    const first = result();
    await receipts("rerun");
    expect(result()).not.toBe(first);
  });

  test("a result that depends on a clock cannot be accepted", async () => {
    await emptyProject();
    await addClock();
    const { status, output: message } = await receipts("accept");
    expect([status, message]).toEqual([1, expect.stringContaining("in a second execution")]);
  });
});

describe("figures in Markdown", () => {
  const text = `All have <!-- receipts cities/people people.json /people -->?<!-- /receipts --> people.

<!-- receipts cities/people table.csv --><!-- /receipts -->
`;

  test("are written by accept, and fail a rerun when they are stale", async () => {
    await acceptedProject();
    write("README.md", text);
    write("people.awk", `${awkScript}\n`);
    expect((await receipts("accept")).output).toMatch(
      /^changed +cities.*^changed: cities.*^README.md:1: updated /ms,
    );
    expect(
      read("README.md"),
    ).toBe(`All have <!-- receipts cities/people people.json /people -->1818353<!-- /receipts --> people.

<!-- receipts cities/people table.csv -->

| city | share |
| --- | ---: |
| Kyoto | 80 |
| Nara | 19 |

<!-- /receipts -->
`);
    expect((await receipts("rerun")).status).toBe(0);
    write("README.md", read("README.md").replace("1818353", "2000000"));
    const { status, output: message } = await receipts("rerun");
    expect(status).toBe(1);
    expect(message).toContain(
      "README.md:1: cities/people people.json /people is 1818353; the text says 2000000",
    );
  });

  test("accept fills hidden directories, skips ignored ones, and fails on files that are not UTF-8", async () => {
    await acceptedProject();
    write(".gitignore", `${read(".gitignore")}.venv\n`);
    for (const directory of [".github", ".venv", "docs/build"]) {
      mkdirSync(path.join(folder, directory), { recursive: true });
      write(`${directory}/README.md`, text);
    }
    const western = Buffer.from(`Title\ncafé ${text}`, "latin1");
    writeFileSync(path.join(folder, "western.md"), western);
    writeFileSync(path.join(folder, "wide.md"), Buffer.from(text, "utf16le"));
    const { status, output: message } = await receipts("accept");
    expect(status).toBe(1);
    expect(message).toContain("western.md: the file has markers, but line 2 is not UTF-8");
    expect(message).toContain("wide.md: the file has markers, but line 1 has a zero byte");
    expect(readFileSync(path.join(folder, "western.md"))).toEqual(western);
    expect(read(".github/README.md")).toContain("1818353");
    expect(read("docs/build/README.md")).toContain("1818353");
    expect(read(".venv/README.md")).toBe(text);
  });

  test("markers in a nested project are neither checked nor rewritten", async () => {
    await acceptedProject();
    mkdirSync(path.join(folder, "nested"));
    write("nested/deploy-manifest.json", read("deploy-manifest.json"));
    write("nested/README.md", text);
    expect((await receipts("rerun")).status).toBe(0);
    expect((await receipts("accept")).status).toBe(0);
    expect(read("nested/README.md")).toBe(text);
  });

  test("markers in a directory that was published into are still checked, except in its sources/", async () => {
    await acceptedProject();
    expect((await receipts("publish", "docs")).status).toBe(0);
    write("docs/index.md", text);
    write("docs/sources/copy.md", text);
    const { status, output: message } = await receipts("rerun");
    expect([status, message]).toEqual([1, expect.stringContaining("docs/index.md:1:")]);
    expect(message).not.toContain("copy.md");
  });
});

describe("invalid usage is rejected, and nothing is written", () => {
  test.for([
    ["rerun without a project", ["rerun"], "Run `receipts init`"],
    ["accept without a project", ["accept"], "Run `receipts init`"],
  ] as const)("%s", async ([, args, message]) => {
    const { status, output } = await receipts(...args);
    expect([status, output]).toEqual([2, expect.stringContaining(message)]);
  });

  test.for([
    ["an upper-case id", ["People", "--", "true"], "lower-case words joined by /"],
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
  ] as const)("add: %s", async ([, args, message]) => {
    await emptyProject();
    write("cities.csv", table);
    const before = read("deploy-manifest.json");
    const { status, output } = await receipts("add", ...args);
    expect([status, output]).toEqual([2, expect.stringContaining(message)]);
    expect([read("deploy-manifest.json"), read("cities.csv")]).toEqual([before, table]);
  });
});
