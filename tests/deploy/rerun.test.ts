import { execFileSync } from "node:child_process";
import { copyFileSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { includesNightly, nightly } from "../support/nightly.ts";
import { copyRepository, readFileTree, root } from "../support/repository-copy.ts";
import { keepOnlyRuns } from "./author-steps.ts";

const batchPath = "content/demos/admission/batch-sample.json";

const inlineValueNotes = ["en", "ja"].map((it) => `content/notes/${it}/outbox-positions.mdx`);

const environment: Record<string, string> = {};
const copy = copyRepository("checkout", environment);
afterAll(copy.remove);

/** Gives the running `describe` block the original manifest and notes, and no artifacts. */
function useFreshManifest(): void {
  beforeAll(() => {
    for (const name of ["deploy-manifest.json", ...inlineValueNotes])
      copyFileSync(path.join(root, name), path.join(copy.directory, name));
    rmSync(path.join(copy.directory, "artifacts"), { recursive: true, force: true });
  });
}

/** Commits the admission demos and their results, so that later changes can be shown as a diff. */
function commitDemos(directory: string): void {
  const git = (...args: readonly string[]) =>
    execFileSync("git", ["-c", "user.name=a", "-c", "user.email=a@b.example", ...args], {
      cwd: directory,
    });
  git("init", "--quiet");
  git("add", "deploy-manifest.json", "content/demos/admission", "accepted/admission");
  git("commit", "--quiet", "--message", "Add the demos");
}

// A run's verdict is `good` if its outputs match the accepted (recorded) outputs, and `bad` if they differ.
describe("rerunning after a change to something other than the inputs", () => {
  useFreshManifest();

  /** Reruns the run while one file of the copy is changed, and returns the result. */
  function rerunWith(name: string, change: (text: string) => string) {
    const file = path.join(copy.directory, name);
    const before = readFileSync(file, "utf8");
    const after = change(before);
    if (after === before) throw new Error(`the change does not apply to ${name}`);
    writeFileSync(file, after);
    try {
      return copy.run("rerun.ts", "--only", "admission/escrow");
    } finally {
      writeFileSync(file, before);
    }
  }

  test("a repeated --only selects the runs of both prefixes", () => {
    const only = ["--only", "admission/escrow", "--only", "admission/parity"];
    const { status, output } = copy.run("rerun.ts", ...only);
    expect(output).toContain("2 runs, 2 good");
    expect(status).toBe(0);
  });

  test("an accepted file that differs from its digest makes the run bad and is named", () => {
    const name = "accepted/admission/escrow/admission.json";
    const { status, output } = rerunWith(name, (text) => text.replace('"admitted"', '"deferred"'));
    expect(output).toContain("1 run, 1 bad");
    expect(output).toContain(`matches deploy-manifest.json, but ${name} does not`);
    expect(status).toBe(1);
  });

  // `observed-runs.test.ts` changes another program.
  if (includesNightly)
    test("a program change that alters the result makes the run bad and reports the JSON pointer", () => {
      const { status, output } = rerunWith("solver/admission/result/result.ts", (text) =>
        text.replaceAll("yichus.admission/1", "yichus.admission/9"),
      );
      expect(output).toContain("1 run, 1 bad");
      expect(output).toContain('/schema: "yichus.admission/1" → "yichus.admission/9"');
      expect(status).toBe(1);
    });

  if (includesNightly)
    test("a program or lock file change that keeps the result leaves the run good", () => {
      const lock = path.join(copy.directory, "package-lock.json");
      writeFileSync(lock, `${readFileSync(lock, "utf8")}\n`);
      const result = rerunWith("solver/main.ts", (text) => `${text}\n// Said otherwise.\n`);
      expect(result.output).toContain("1 run, 1 good");
      expect(result.status).toBe(0);
    });
});

describe("rerun with an invalid manifest", () => {
  useFreshManifest();
  const text = readFileSync(path.join(root, "deploy-manifest.json"), "utf8");

  test.each([
    ["invalid JSON", text.slice(0, -3), /^rerun: deploy-manifest\.json: \d+:\d+: expected /],
    ...nightly<[string, string, RegExp]>(
      [
        "a duplicate key",
        text.replace("{", '{"runs": [],'),
        /^rerun: deploy-manifest\.json: \d+:\d+: the key "runs" appears twice$/m,
      ],
      [
        "a path that escapes the project",
        text.replace(/"name": "content\//, '"name": "a\\n/../../'),
        /^rerun: deploy-manifest\.json: run "admission\/escrow": \/runs\/0\/materials\/0\/name: a relative path/,
      ],
    ),
  ])(
    "%s: prints the location, exits with code 2 and runs nothing",
    (_, invalidManifest, expectedError) => {
      writeFileSync(path.join(copy.directory, "deploy-manifest.json"), invalidManifest);
      const { status, output } = copy.run("rerun.ts", "--only", "admission/escrow");
      expect(output).toMatch(expectedError);
      expect(status).toBe(2);
      expect(existsSync(path.join(copy.directory, "artifacts"))).toBe(false);
    },
  );
});

describe("a changed amount in the sample batch", () => {
  useFreshManifest();
  const original = readFileSync(path.join(root, batchPath), "utf8");
  const before = /"amount": "?(\d+)"?/.exec(original)?.[1] ?? "";
  const after = String(Number(before) + 1);
  beforeAll(() => {
    keepOnlyRuns(copy, "admission/escrow", "admission/parity");
    // A page with an inline value fails the rerun without its notebook's run.
    for (const note of inlineValueNotes) rmSync(path.join(copy.directory, note));
    commitDemos(copy.directory);
    const changed = original.replace(/("amount": "?)\d+/, `$1${after}`);
    writeFileSync(path.join(copy.directory, batchPath), changed);
  });

  test("fails the build, which reports the run, the JSON pointer and both values, and renders nothing", () => {
    const { status, output } = copy.run("build.ts");
    expect(status).toBe(1);
    expect(output).toContain("bad: admission/escrow");
    expect(output).toContain("bad: admission/parity");
    expect(output).toContain(`input ${batchPath} differs from the accepted version`);
    expect(output).toMatch(new RegExp(`/operations/0/input/amount: "${before}" → "${after}"`));
    expect(output).toMatch(
      /accepted\/admission\/escrow\/admission\.json:\d+: output admission\.json changed/,
    );
    expect(existsSync(path.join(copy.directory, "dist"))).toBe(false);
  });

  test("fails a build that joins saved shards, which compares their outputs again and replaces stale artifacts", () => {
    expect(copy.run("rerun.ts", "--save", "build/shards/0").status).toBe(1);
    const artifact = path.join(copy.directory, "artifacts/admission/escrow/admission.json");
    writeFileSync(artifact, "{}");
    const { status, output } = copy.run("build.ts", "--joined", "build/shards");
    expect([status, output]).toEqual([1, expect.stringContaining("bad: admission/escrow")]);
    expect(readFileSync(artifact, "utf8")).toContain(`"amount": "${after}"`);
    expect(existsSync(path.join(copy.directory, "dist"))).toBe(false);
  });

  test("cannot be accepted in CI", () => {
    const readManifest = () =>
      readFileSync(path.join(copy.directory, "deploy-manifest.json"), "utf8");
    const originalManifest = readManifest();
    environment["CI"] = "true";
    const { status, output } = copy.run("accept.ts");
    delete environment["CI"];
    expect(status).toBe(2);
    expect(output).toContain("cannot be accepted in CI");
    expect(readManifest()).toBe(originalManifest);
  });

  test("is accepted with a report of the differences in HTML and Markdown", () => {
    const acceptResult = copy.run("accept.ts", "admission/escrow", "admission/parity");
    expect(acceptResult.status).toBe(0);
    const name = "accepted/admission/escrow/admission.json";
    const accepted = [root, copy.directory].map((checkout) =>
      readFileSync(path.join(checkout, name), "utf8"),
    );
    expect(accepted[0]).not.toContain(`"amount": "${after}"`);
    expect(accepted[1]).toContain(`"amount": "${after}"`);
    const [html = "", markdown = ""] = ["html", "md"].map((kind) =>
      readFileSync(path.join(copy.directory, `build/accepted.${kind}`), "utf8"),
    );
    // The report shows the source diff, and the changed result with its pointer, both values and line numbers.
    expect(html).toMatch(new RegExp(`<del> +\\d+ - .*${before}`));
    expect(html).toMatch(new RegExp(`<ins> +\\d+ \\+ .*${after}`));
    const [, oldLine, newLine] =
      /\/operations\/0\/input\/amount<\/code><br><code>[^<]*<\/code>:(\d+) → (\d+)/.exec(html) ??
      [];
    // Returns the line number of the first such amount in the list of operations.
    const findAmountLine = (text = "", amount = "") =>
      String(
        text
          .slice(0, text.indexOf(`"amount": "${amount}"`, text.indexOf('\n  "operations"')))
          .split("\n").length,
      );
    expect([oldLine, newLine]).toEqual([
      findAmountLine(accepted[0], before),
      findAmountLine(accepted[1], after),
    ]);
    expect(html).not.toMatch(/<(script|link|img)/);
    expect(markdown).toMatch(/2 runs: 2 changed, 0 new; \d+ values changed\./);
    expect(markdown).toContain(
      `| \`/operations/0/input/amount\` | \`"${before}"\` | \`"${after}"\` |`,
    );
  });

  test("once accepted, reproduces on the next rerun, which ignores a stale program and stale artifacts", () => {
    // Leftovers from an earlier build or a poisoned cache: a program and results. The file of the unknown run is not
    // removed, because the engine has no record of writing it.
    const staleFiles = {
      "build/programs/yichus.mjs": "process.exit(7);",
      "artifacts/admission/escrow/admission.json": "{}",
      "artifacts/admission/yesterday/admission.json": "{}",
    };
    for (const [name, text] of Object.entries(staleFiles)) {
      mkdirSync(path.join(copy.directory, path.dirname(name)), { recursive: true });
      writeFileSync(path.join(copy.directory, name), text);
    }
    const { status, output } = copy.run("rerun.ts");
    expect(output).toContain("2 runs, 2 good");
    expect(status, output).toBe(0);
    const [artifacts, accepted] = ["artifacts", "accepted"].map((directory) =>
      readFileTree(path.join(copy.directory, directory, "admission")),
    );
    expect([...(artifacts?.keys() ?? [])].filter((name) => name.startsWith("yesterday"))).toEqual([
      "yesterday/admission.json",
    ]);
    expect(artifacts?.get("escrow/admission.json")).toBe(accepted?.get("escrow/admission.json"));
  });
});

describe("a machine without PostgreSQL", () => {
  useFreshManifest();
  beforeAll(() => {
    environment["POSTGRES_BINDIR"] = "/nowhere";
    return () => delete environment["POSTGRES_BINDIR"];
  });
  const only = ["--only", "interleaving/executed/"];

  test("reports each run that needs PostgreSQL as unavailable, and uses its accepted outputs", () => {
    const { status, output } = copy.run("rerun.ts", ...only);
    expect(output).toMatch(/(\d+) runs, \1 unavailable/);
    expect(output).toContain("POSTGRES_BINDIR=/nowhere does not contain initdb");
    expect(status).toBe(0);
    const [artifacts, checkedIn] = ["artifacts", "accepted"].map((directory) =>
      readFileTree(path.join(copy.directory, directory, "interleaving/executed")),
    );
    const nonEmpty = [...(artifacts ?? [])].filter(([, content]) => content !== "");
    expect(new Map(nonEmpty)).toEqual(checkedIn);
  });

  // `compare.test.ts` checks this verdict without the script.
  if (includesNightly)
    test("reports a run that needs PostgreSQL as bad (differing) when its inputs have changed", () => {
      const scenario = path.join(copy.directory, "content/demos/interleaving/outbox/by-id.json");
      writeFileSync(scenario, `${readFileSync(scenario, "utf8")} `);
      const { status, output } = copy.run("rerun.ts", ...only);
      expect(output).toContain("1 bad");
      expect(status).toBe(1);
    });
});
