import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import os from "node:os";
import path from "node:path";
import { decodeManifest, type Manifest, type Run } from "@receipts/formats/engine/manifest.ts";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { sha256 } from "../bytes.ts";
import { inRoot } from "../project.ts";
import { inMemory, publishInto, reports } from "./audit.testing.ts";
import {
  type AuditReport,
  addressPlace,
  audit,
  auditText,
  folderPlace,
  withoutCarriageReturns,
} from "./standalone/index.ts";

// The tests audit a published directory with two small runs and a page. One-line programs suffice, because an audit
// checks only bytes.

const scratch = mkdtempSync(path.join(os.tmpdir(), "receipts-audit-test-"));
const site = path.join(scratch, "site");
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

let names: readonly string[] = [];

beforeAll(async () => {
  await publishInto(site);
  names = (await (await folderPlace(site)).list?.()) ?? [];
});

/** The audit of a copy to which something was done. */
async function auditAfter(
  change: (directory: string) => void,
): Promise<{ report: AuditReport; text: string }> {
  const directory = mkdtempSync(path.join(scratch, "copy-"));
  cpSync(site, directory, { recursive: true });
  change(directory);
  const report = await audit(await folderPlace(directory));
  return { report, text: auditText(report) };
}

function alter(directory: string, name: string, change: (bytes: Buffer) => Uint8Array): void {
  const file = path.join(directory, name);
  const before = readFileSync(file);
  const after = change(before);
  if (before.equals(after)) throw new Error(`the change does not apply to ${name}`);
  writeFileSync(file, after);
}

describe("a published copy", () => {
  test("passes the audit", async () => {
    const { report, text } = await auditAfter(() => undefined);
    expect(report.problems).toEqual([]);
    expect(report).toMatchObject({ status: 0, runs: 2 });
    // All files except execution.json, whose digest no document lists.
    expect(report.files).toBe(names.length - 1);
    expect(text).toContain("clean");
    expect(report.notChecked.map(({ gap }) => gap)).toEqual([
      "origin",
      "signature",
      "rerun",
      "certificates",
      "clocks",
      "pages not held",
    ]);
  });

  test("has schemas, checksums of all reproducible files, and timestamps in only one file", async () => {
    const sums = readFileSync(path.join(site, "SHA256SUMS"), "utf8");
    const listed = sums.trimEnd().split("\n");
    for (const line of listed) {
      const [digest, name = ""] = line.split("  ");
      expect(sha256(readFileSync(path.join(site, name))), name).toBe(digest);
    }
    for (const name of ["audit.mjs", "deploy-manifest.json", "schemas/evenly.book-1.json"]) {
      expect(sums).toContain(`  ${name}\n`);
    }
    for (const name of ["execution.json", "history.json", "en/index.html"])
      expect(sums).not.toContain(name);

    const again = path.join(scratch, "again");
    await publishInto(again);
    const differing = names.filter(
      (name) => !readFileSync(path.join(site, name)).equals(readFileSync(path.join(again, name))),
    );
    expect(differing).toEqual(["execution.json", "history.json", "ro-crate-metadata.json"]);
    const { runs } = JSON.parse(readFileSync(path.join(again, "execution.json"), "utf8"));
    expect(runs.map(({ id }: { id: string }) => id)).toEqual(["test/one", "test/two"]);
    for (const { peakMemoryBytes, durationMs } of runs) {
      expect(peakMemoryBytes).toBeGreaterThan(10_000_000);
      expect(durationMs).toBeGreaterThan(0);
    }
  });

  test("contains no file of an earlier build", async () => {
    const directory = path.join(scratch, "stale");
    mkdirSync(path.join(directory, "artifacts/test/zero"), { recursive: true });
    writeFileSync(path.join(directory, "artifacts/test/zero/out.json"), "{}");
    await publishInto(directory);
    expect((await audit(await folderPlace(directory))).status).toBe(0);
  });
});

describe("the audit detects a change and names the file", () => {
  // audit.e2e.test.ts makes these changes to every file.
  test.for([
    "SHA256SUMS",
    "deploy-manifest.json",
    "history.json",
    "audit.mjs",
    "artifacts/test/one/sub/out.json",
    "sources/solver/package.json",
    "schemas/evenly.book-1.json",
    "en/index.html",
  ])("when %s has a flipped byte, is extended or is emptied", async (name) => {
    const read = inMemory(site, names);
    const bytes = readFileSync(path.join(site, name));
    const flipped = Buffer.from(
      bytes.map((byte, at) => (at === bytes.length >> 1 ? byte ^ 1 : byte)),
    );
    for (const changed of [flipped, Buffer.concat([bytes, Buffer.from("\n")]), Buffer.of()]) {
      const report = await audit(read(name, changed));
      expect(report.status).not.toBe(0);
      expect(reports(report, name)).toBe(true);
    }
  });

  test("when any file is removed", async () => {
    const copy = mkdtempSync(path.join(scratch, "copy-"));
    cpSync(site, copy, { recursive: true });
    for (const name of names) {
      rmSync(path.join(copy, name));
      const report = await audit(await folderPlace(copy));
      cpSync(path.join(site, name), path.join(copy, name));
      expect(reports(report, name), name).toBe(true);
      expect(report.problems.some(({ kind }) => kind === "missing")).toBe(true);
      expect(report.status, name).toBe(name === "deploy-manifest.json" ? 2 : 1);
    }
  });

  test.for([
    "more.html",
    "artifacts/test/one/more.json",
    "sources/x",
    "schemas/x.json",
    "en/.x",
    "x.DS_Store",
  ])("when %s is added", async (name) => {
    const { report } = await auditAfter((directory) =>
      writeFileSync(path.join(directory, name), "x"),
    );
    expect(report.problems).toMatchObject([{ kind: "extra", name }]);
    expect(report.status).toBe(1);
  });

  test("in the comparable fields of execution.json, and lists the others as not checked", async () => {
    for (const [from, to] of [
      [/"sha256": "./, '"sha256": "x"'],
      ['"exitCode": 0', '"exitCode": 1'],
      ["receipts.execution/1", "receipts.execution/0"],
      ["test/one", "test/won"],
      ['"files": [', '"files": [1,'],
      ["{", "("],
    ] as const) {
      const { report } = await auditAfter((directory) =>
        alter(directory, "execution.json", (bytes) =>
          Buffer.from(bytes.toString().replace(from, to)),
        ),
      );
      expect(reports(report, "execution.json"), String(from)).toBe(true);
    }
    const { report } = await auditAfter((directory) =>
      alter(directory, "execution.json", (bytes) =>
        Buffer.from(bytes.toString().replace("1970", "1971")),
      ),
    );
    expect(report.status).toBe(0);
    expect(report.notChecked.map(({ gap }) => gap)).toContain("clocks");
  });
});

/** Updates the digest of a file in `execution.json`. */
function updateListedDigest(directory: string, name: string): void {
  const bytes = readFileSync(path.join(directory, name));
  const entry = new RegExp(
    `("name": "${name}",\\s+"digest": \\{\\s+"sha256": ")[0-9a-f]{64}(".*?"bytes": )\\d+`,
    "s",
  );
  alter(directory, "execution.json", (all) =>
    Buffer.from(
      all
        .toString()
        .replace(entry, (_, head, middle) => `${head}${sha256(bytes)}${middle}${bytes.length}`),
    ),
  );
}

describe("a rewritten manifest", () => {
  /** Replaces the manifest, and its digest in every document. */
  function withManifest(directory: string, change: (manifest: Manifest) => unknown): void {
    const file = path.join(directory, "deploy-manifest.json");
    const before = readFileSync(file);
    const after = Buffer.from(
      `${JSON.stringify(change(decodeManifest(before.toString())), null, 2)}\n`,
    );
    writeFileSync(file, after);
    const others = ["SHA256SUMS", "builders.json", "diff.json", "history.json"];
    for (const name of [...others, "execution.json"]) {
      alter(directory, name, (bytes) =>
        Buffer.from(bytes.toString().replaceAll(sha256(before), sha256(after))),
      );
    }
    for (const name of others) updateListedDigest(directory, name);
  }

  const first = (change: (run: Run) => unknown) => (all: Manifest) => ({
    ...all,
    runs: all.runs.map((run, index) => (index === 0 ? change(run) : run)),
  });

  test.for([
    ["without a run", (all: Manifest) => ({ ...all, runs: all.runs.slice(1) }), 1],
    ["with another exit status", first((run) => ({ ...run, exitCode: 1 })), 1],
    ["with a run that says nothing", first(() => ({})), 1],
    [
      "with a path out of the copy",
      first((run) => ({
        ...run,
        materials: run.materials.map((each) => ({ ...each, name: "../../../etc/hostname" })),
      })),
      1,
    ],
    [
      "with another size",
      first((run) => ({ ...run, products: run.products.map((each) => ({ ...each, bytes: 1 })) })),
      1,
    ],
    [
      "with another schema",
      first((run) => ({
        ...run,
        products: run.products.map((each) => ({ ...each, schema: "evenly.feed/1" })),
      })),
      1,
    ],
  ] as const)("%s", async ([, change, status]) => {
    const { report } = await auditAfter((directory) => withManifest(directory, change));
    expect(report.status).toBe(status);
    expect(report.problems.filter(({ sentence: message }) => message.includes("root:"))).toEqual(
      [],
    );
  });

  test.for([
    ["of another version", (all: Manifest) => ({ ...all, schema: "receipts.manifest/99" })],
    ["that is no object", () => "runs"],
  ] as const)("%s is the only problem, and differs from a trusted digest", async ([, change]) => {
    const directory = mkdtempSync(path.join(scratch, "copy-"));
    cpSync(site, directory, { recursive: true });
    withManifest(directory, change);
    const copy = await folderPlace(directory);
    expect(await audit(copy)).toMatchObject({
      status: 2,
      problems: [{ kind: "could not check", name: "deploy-manifest.json" }],
    });
    const trusted = sha256(readFileSync(path.join(site, "deploy-manifest.json")));
    expect((await audit(copy, { manifest: trusted })).status).toBe(1);
  });

  test("passes if all documents agree with it, but fails against a trusted manifest digest", async () => {
    const directory = mkdtempSync(path.join(scratch, "copy-"));
    cpSync(site, directory, { recursive: true });
    withManifest(
      directory,
      first((run) => ({ ...run, pages: ["elsewhere"] })),
    );
    const copy = await folderPlace(directory);
    expect((await audit(copy)).problems).toEqual([]);
    const trusted = sha256(readFileSync(path.join(site, "deploy-manifest.json")));
    expect(await audit(copy, { manifest: trusted })).toMatchObject({ status: 1 });
    const honest = await audit(await folderPlace(site), { manifest: trusted });
    expect(honest.status).toBe(0);
    expect(honest.notChecked.map(({ gap }) => gap)).not.toContain("origin");
  });
});

describe("a file outside the manifest that is changed together with its listed digest", () => {
  const getDigest = (name: string) => sha256(readFileSync(path.join(site, name)));

  /** Changing a schema also requires rewriting the checksum list and that list's digest. */
  const forgeries: readonly (readonly [string, readonly string[]])[] = [
    ["en/index.html", []],
    ["schemas/evenly.book-1.json", ["SHA256SUMS"]],
    ["second_opinion.py", ["SHA256SUMS"]],
  ];

  test.for(forgeries)("%s", async ([name, lists]) => {
    const directory = mkdtempSync(path.join(scratch, "copy-"));
    cpSync(site, directory, { recursive: true });
    const before = getDigest(name);
    alter(directory, name, (bytes) => Buffer.concat([bytes, Buffer.from("\n")]));
    const after = sha256(readFileSync(path.join(directory, name)));
    for (const list of lists) {
      alter(directory, list, (bytes) => Buffer.from(bytes.toString().replace(before, after)));
      updateListedDigest(directory, list);
    }
    if (lists.length === 0) updateListedDigest(directory, name);
    const copy = await folderPlace(directory);

    const byManifest = await audit(copy, { manifest: getDigest("deploy-manifest.json") });
    expect(byManifest).toMatchObject({ status: 0, trusted: "manifest" });
    const lines = auditText(byManifest).split("\n");
    expect(lines.join("\n")).toMatch(
      /deploy-manifest\.json sha256 [0-9a-f]{64}: covers 8 input and output files, but no pages\n.*\nWarning: the manifest digest does not cover HTML pages/,
    );
    expect(lines[0]).toMatch(/^clean: inputs and outputs match the trusted manifest/);

    const byExecution = await audit(copy, { execution: getDigest("execution.json") });
    expect(byExecution.problems).toMatchObject([{ kind: "changed", name: "execution.json" }]);
  });

  test("a project's own program is reported missing even after it is removed from the checksum lists", async () => {
    const { report } = await auditAfter((directory) => {
      rmSync(path.join(directory, "second_opinion.py"));
      alter(directory, "SHA256SUMS", (bytes) =>
        Buffer.from(bytes.toString().replace(/.*second_opinion\.py\n/, "")),
      );
      updateListedDigest(directory, "SHA256SUMS");
    });
    expect(report.problems).toMatchObject([
      { kind: "missing", name: "SHA256SUMS" },
      { kind: "missing", name: "second_opinion.py" },
    ]);
  });

  test("an unmodified copy is clean against a trusted digest of execution.json", async () => {
    const report = await audit(await folderPlace(site), { execution: getDigest("execution.json") });
    expect(report.status).toBe(0);
    expect(auditText(report)).toMatch(/^clean: every file matches a digest that you trust\n/);
    expect(report.notChecked.map(({ gap }) => gap)).toEqual([
      "signature",
      "rerun",
      "certificates",
      "clocks",
    ]);
  });
});

test("the audit reports Windows line endings for each converted file", async () => {
  const { report, text } = await auditAfter((directory) => {
    for (const name of names) {
      const file = path.join(directory, name);
      writeFileSync(file, readFileSync(file, "utf8").replaceAll("\n", "\r\n"));
    }
  });
  expect(new Set(report.problems.map(({ kind }) => kind))).toEqual(new Set(["line endings"]));
  const withLines = names.filter((name) => readFileSync(path.join(site, name)).includes("\n"));
  expect(report.problems.map(({ name }) => name)).toEqual(
    withLines.filter((name) => name !== "execution.json"),
  );
  expect(report.status).toBe(1);
  expect(text).toContain("Only line endings differ");

  const also = await auditAfter((directory) => {
    alter(directory, "audit.mjs", (bytes) =>
      Buffer.from(bytes.toString().replaceAll("\n", "\r\n")),
    );
    alter(directory, "en/index.html", (bytes) =>
      Buffer.from(bytes.toString().replace("One", "Won")),
    );
  });
  expect(also.report.problems.map(({ kind }) => kind)).toEqual(["line endings", "changed"]);
  expect(also.text).not.toContain("Only line endings differ");
});

describe("a copy at a URL", () => {
  let server: Server;
  let address = "";
  const asked: (string | undefined)[] = [];
  const answers = new Map<string, number>();
  beforeAll(async () => {
    server = createServer((request, response) => {
      const name = decodeURIComponent((request.url ?? "").replace("/base/", ""));
      asked.push(name);
      const isThere = request.url?.startsWith("/base/") === true && names.includes(name);
      const status = answers.get(name) ?? (isThere ? 200 : 404);
      response.writeHead(status, { connection: "close" });
      response.end(status === 200 ? readFileSync(path.join(site, name)) : "not here");
    });
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    const bound = server.address();
    if (bound === null || typeof bound === "string") throw new Error("the server has no port");
    address = `http://127.0.0.1:${bound.port}/base`;
  });
  afterAll(() => new Promise((resolve) => server.close(resolve)));

  test("is read completely, and the report says that unlisted files were not checked", async () => {
    const report = await audit(addressPlace(address));
    expect(report).toMatchObject({ status: 0, problems: [], files: names.length - 1 });
    expect(report.notChecked.map(({ gap }) => gap)).toContain("unlisted");
    expect([...asked].sort()).toEqual(expect.arrayContaining([...names]));
  });

  test("has a missing file on HTTP 404, and an unchecked one on a server error", async () => {
    const name = "artifacts/test/one/sub/out.json";
    answers.set(name, 404);
    const without = await audit(addressPlace(`${address}/`));
    expect(without).toMatchObject({ status: 1, problems: [{ kind: "missing", name }] });
    answers.set(name, 503);
    const failing = await audit(addressPlace(address));
    expect(failing).toMatchObject({ status: 2, problems: [{ kind: "could not check", name }] });
    expect(failing.problems[0]?.sentence).toContain("503");
    answers.clear();
  });

  test("may lack host configuration files, which count as missing in a directory", async () => {
    const copy = mkdtempSync(path.join(scratch, "copy-"));
    for (const name of ["_headers", "404.html"]) writeFileSync(path.join(copy, name), name);
    await publishInto(copy);
    for (const name of ["_headers", "404.html"]) rmSync(path.join(copy, name));
    const { address: at, read, ...directory } = await folderPlace(copy);
    expect(await audit({ address: at, read, ...directory })).toMatchObject({
      status: 1,
      problems: [
        { kind: "missing", name: "404.html" },
        { kind: "missing", name: "_headers" },
      ],
    });
    const served = await audit({ address: at, read });
    expect(served).toMatchObject({ status: 0, problems: [] });
    expect(served.notChecked.filter(({ gap }) => gap === "kept by the host")).toHaveLength(2);
    rmSync(path.join(copy, "en/index.html"));
    expect((await audit({ address: at, read })).status).toBe(1);
  });
});

describe("audit.mjs", () => {
  function run(directory: string, ...args: readonly string[]) {
    const { status, stdout, stderr } = spawnSync(process.execPath, args, {
      cwd: directory,
      encoding: "utf8",
    });
    return { status, stdout, stderr };
  }

  test("audits its own directory from any working directory, and sets the exit code", async () => {
    const published = path.join(site, "audit.mjs");
    const clean = run(scratch, published);
    expect(clean).toMatchObject({ status: 0, stderr: "" });
    expect(clean.stdout).toContain("Not checked:");
    expect(run(site, "audit.mjs", ".")).toMatchObject({ status: 0 });

    const directory = mkdtempSync(path.join(scratch, "copy-"));
    cpSync(site, directory, { recursive: true });
    writeFileSync(path.join(directory, "artifacts/test/one/stdout.txt"), "");
    const changed = run(directory, "audit.mjs");
    expect(changed.status).toBe(1);
    expect(changed.stdout).toContain("changed: artifacts/test/one/stdout.txt");
    const json = JSON.parse(run(directory, "audit.mjs", "--json").stdout);
    expect(json.problems).toMatchObject([{ name: "artifacts/test/one/stdout.txt" }]);

    rmSync(path.join(directory, "deploy-manifest.json"));
    expect(run(directory, "audit.mjs")).toMatchObject({ status: 2 });
    expect(run(directory, "audit.mjs", "nowhere")).toMatchObject({ status: 2 });
    expect(run(directory, "audit.mjs", "--unknown")).toMatchObject({ status: 2 });
    const digest = sha256(readFileSync(path.join(site, "execution.json")));
    // Some programs print digests in capital letters.
    expect(run(site, "audit.mjs", "--execution", ` ${digest.toUpperCase()}`).status).toBe(0);
    const none = run(site, "audit.mjs", "--manifest", digest.slice(1));
    expect(none).toMatchObject({ status: 2, stdout: "" });
    expect(none.stderr).toContain("--manifest takes a SHA-256 digest (64 hexadecimal digits)");
    expect(run(directory, "audit.mjs", "--help").stdout).toContain("Exit codes");
  });

  test("--save writes a complete copy, and refuses a directory that exists", async () => {
    const args = [path.join(site, "audit.mjs"), site, "--save", "saved"];
    expect(run(scratch, ...args)).toMatchObject({ status: 0 });
    const saved = await folderPlace(path.join(scratch, "saved"));
    expect(await saved.list?.()).toEqual(names);
    expect((await audit(saved)).problems).toEqual([]);
    expect(run(scratch, ...args)).toMatchObject({ status: 2 });
  });

  test("uses only APIs that both Node and browsers have", () => {
    const text = readFileSync(inRoot("engine/audit/audit.mjs"), "utf8");
    const imported = [...text.matchAll(/(?:from|import\()\s*"([^"]+)"/g)].map(([, name]) => name);
    expect(imported.filter((name) => name !== "./audit.mjs" && !name?.startsWith("node:"))).toEqual(
      [],
    );
    expect(text).not.toMatch(/^import /m);
  });
});

test("only a CR before an LF is removed, in every text of up to six characters", () => {
  let texts = [""];
  for (let length = 0; length <= 6; length += 1) {
    const found = texts.map((it) =>
      Buffer.from(withoutCarriageReturns(Buffer.from(it))).toString(),
    );
    expect(found).toEqual(texts.map((it) => it.replaceAll("\r\n", "\n")));
    texts = texts.flatMap((it) => [`${it}a`, `${it}\r`, `${it}\n`]);
  }
});
