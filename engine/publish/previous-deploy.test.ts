import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import os from "node:os";
import path from "node:path";
import type { Manifest, Run } from "@receipts/formats/engine/manifest.ts";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { audit, folderPlace } from "../audit/standalone/index.ts";
import { sha256 } from "../bytes.ts";
import { type Execution, withDigests } from "../runs/execution/execution.ts";
import { describeThisBuilder } from "./builders.ts";
import { compareWithPreviousDeploy, readPreviousDeploy } from "./previous-deploy.ts";
import { publish } from "./publish.ts";
import { withWithheldFiles } from "./published-results.ts";

// The tests publish three deploys, each on top of the previous one.

const scratch = mkdtempSync(path.join(os.tmpdir(), "receipts-deploys-"));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

/** A run called `id` that writes `value`, as if it had been executed. */
function executed(id: string, value: unknown): readonly [Run, Execution] {
  const run: Run = {
    id,
    title: { en: id, ja: id },
    directory: "content",
    command: ["evenly", "--text"],
    exitCode: 0,
    materials: [{ name: "content/日本 語.txt" }],
    products: [{ name: "out.json", mediaType: "application/json" }],
    byproducts: [{ name: "stdout" }, { name: "stderr" }],
    requires: [],
    pages: [],
  };
  const execution = {
    exitCode: 0,
    stdout: Buffer.from("done\n"),
    stderr: Buffer.of(),
    products: new Map([["out.json", Buffer.from(`${JSON.stringify(value, null, 2)}\n`)]]),
    undeclared: [],
    materials: new Map([["content/日本 語.txt", Buffer.from("read\n")]]),
    usage: { startedOn: "2026-01-01T00:00:00.000Z", durationMs: 1500, peakMemoryBytes: 1 },
  };
  return [withDigests(run, execution), execution];
}

async function deploy(
  name: string,
  previous: string | undefined,
  values: readonly [string, unknown][],
) {
  const runs = values.map(([id, value]) => executed(id, value));
  const after: Manifest = { schema: "receipts.manifest/1", runs: runs.map(([run]) => run) };
  const executions = new Map(runs.map(([{ id }, execution]) => [id, execution]));
  const rerun = withWithheldFiles({ executions, unavailable: new Map(), after });
  const before =
    previous === undefined
      ? undefined
      : await readPreviousDeploy(getDirectory(previous), { log: fail });
  const since = await compareWithPreviousDeploy(before, rerun);
  const builders = describeThisBuilder({ before: after, comparisons: [] });
  await publish(getDirectory(name), rerun, {
    startedOn: new Date(0),
    since,
    builders,
    retained: new Map(),
  });
}

function fail(message: string): never {
  throw new Error(message);
}

function getDirectory(name: string): string {
  return path.join(scratch, name);
}

function read(name: string, file: string) {
  return JSON.parse(readFileSync(path.join(getDirectory(name), file), "utf8"));
}

beforeAll(async () => {
  await deploy("first", undefined, [
    ["a/one", { sum: 1, list: [1, 2] }],
    ["a/two", {}],
  ]);
  await deploy("second", "first", [
    ["a/one", { sum: 2, list: [1, 3] }],
    ["a/three", {}],
  ]);
  await deploy("third", "second", [
    ["a/one", { sum: 2, list: [1, 3] }],
    ["a/three", {}],
  ]);
});

describe("the diff against the previous deploy", () => {
  test("lists every run if there was no deploy", () => {
    expect(read("first", "diff.json")).toMatchObject({
      before: null,
      unchanged: 0,
      runs: [
        { id: "a/one", change: "added" },
        { id: "a/two", change: "added" },
      ],
    });
  });

  test("names the run, the file and the JSON pointer", () => {
    const { before, after, runs } = read("second", "diff.json");
    const manifests = ["first", "second"].map((name) =>
      sha256(readFileSync(path.join(getDirectory(name), "deploy-manifest.json"))),
    );
    expect([before.sha256, after.sha256]).toEqual(manifests);
    expect(runs).toMatchObject([
      {
        id: "a/one",
        change: "changed",
        changes: [
          {
            part: "product",
            name: "out.json",
            differing: 2,
            differences: [
              { pointer: "/sum", before: "1", after: "2" },
              { pointer: "/list/1", before: "2", after: "3" },
            ],
          },
        ],
      },
      { id: "a/three", change: "added" },
      { id: "a/two", change: "removed" },
    ]);
  });

  test("is empty if nothing changed", () => {
    expect(read("third", "diff.json")).toMatchObject({ unchanged: 2, runs: [] });
  });
});

describe("the deploy history", () => {
  test("extends the live history without changing its entries", () => {
    const [first, second, third] = ["first", "second", "third"].map(
      (name) => read(name, "history.json").deploys,
    );
    expect(second.slice(0, 1)).toEqual(first);
    expect(third.slice(0, 2)).toEqual(second);
    expect(
      third.map(({ changed }: { changed: { id: string }[] }) => changed.map(({ id }) => id)),
    ).toEqual([["a/one", "a/two"], ["a/one", "a/three", "a/two"], []]);
    expect(second[1].changed[0].products).toEqual([
      {
        name: "out.json",
        digest: read("second", "deploy-manifest.json").runs[0].products[0].digest,
      },
    ]);
  });

  /** A copy of the second deploy with one document written by another commit. */
  function otherwise(name: string, change: (document: Record<string, unknown>) => unknown): string {
    const directory = mkdtempSync(path.join(scratch, "other-"));
    for (const file of ["deploy-manifest.json", "history.json"]) {
      writeFileSync(
        path.join(directory, file),
        readFileSync(path.join(getDirectory("second"), file)),
      );
    }
    writeFileSync(path.join(directory, name), JSON.stringify(change(read("second", name))));
    return directory;
  }

  // After a revert, the live site comes from a newer commit than the build.
  test("is read even if a newer commit added unknown fields", async () => {
    const added = { id: "temps/stats", command: ["python3", "stats.py"], requires: ["python"] };
    const files = { materials: [], products: [], byproducts: [] };
    const manifest = otherwise("deploy-manifest.json", ({ runs, ...all }) => ({
      ...all,
      more: 1,
      runs: [...(runs as object[]), { ...added, ...files }],
    }));
    const before = await readPreviousDeploy(manifest, { log: fail });
    const [run, execution] = executed("a/one", { sum: 2, list: [1, 3] });
    const after: Manifest = { schema: "receipts.manifest/1", runs: [run] };
    const executions = new Map([[run.id, execution]]);
    const { diff } = await compareWithPreviousDeploy(
      before,
      withWithheldFiles({ after, executions, unavailable: new Map() }),
    );
    expect(diff.runs.map(({ id, change }) => `${change} ${id}`)).toEqual([
      "removed a/three",
      "removed temps/stats",
    ]);
    const history = otherwise("history.json", ({ deploys, ...all }) => ({
      ...all,
      more: 1,
      deploys: (deploys as object[]).map((each) => ({ ...each, more: {} })),
    }));
    const taken = await readPreviousDeploy(history, { log: fail });
    expect(taken?.history.deploys).toEqual(read("second", "history.json").deploys);
  });

  test.for([
    [
      "deploy-manifest.json",
      (document: object) => ({ ...document, schema: "receipts.manifest/99" }),
      2,
    ],
    ["history.json", (document: object) => ({ ...document, schema: "receipts.history/2" }), 0],
    ["history.json", () => "<html>", 0],
  ] as const)(
    "an unreadable %s is reported, and the deploy continues",
    async ([name, change, deploys]) => {
      const logged: string[] = [];
      const log = (message: string) => logged.push(message);
      const before = await readPreviousDeploy(otherwise(name, change), { log });
      expect(before?.history.deploys).toHaveLength(deploys);
      expect(logged).toHaveLength(1);
      expect(logged[0]).toContain(`${name} of the previous deploy cannot be read`);
      const after: Manifest = { schema: "receipts.manifest/1", runs: [] };
      const rerun = withWithheldFiles({ after, executions: new Map(), unavailable: new Map() });
      const { diff } = await compareWithPreviousDeploy(before, rerun);
      expect(diff.before === null).toBe(name === "deploy-manifest.json");
    },
  );

  test.for([
    [404, undefined],
    [503, "the server returned HTTP 503"],
  ] as const)("a host that responds with %s", async ([status, message]) => {
    const server = createServer((_, response) =>
      response.writeHead(status, { "retry-after": "0" }).end(),
    );
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    const bound = server.address();
    if (bound === null || typeof bound === "string") throw new Error("the server has no port");
    const previous = readPreviousDeploy(`http://127.0.0.1:${bound.port}/base/`, {
      log: fail,
      pause: 0,
    });
    if (message === undefined) expect(await previous).toBeUndefined();
    else await expect(previous).rejects.toThrow(message);
    server.close();
  });
});

test("each deploy passes the audit, and a wrong digest in a deploy document is detected", async () => {
  for (const name of ["first", "second", "third"]) {
    expect((await audit(await folderPlace(getDirectory(name)))).problems).toEqual([]);
  }
  for (const name of ["diff.json", "history.json"]) {
    const copy = await folderPlace(getDirectory("second"));
    const old = readFileSync(path.join(getDirectory("first"), name));
    const report = await audit({
      ...copy,
      read: async (wanted) => (wanted === name ? new Uint8Array(old) : copy.read(wanted)),
    });
    expect(report.status).toBe(1);
    const logged = report.problems.map(({ sentence: message }) => message).join("\n");
    expect(logged).toContain(`but not ${name}`);
  }
});

type Entity = {
  readonly "@id": string;
  readonly "@type": string;
  readonly [name: string]: unknown;
};

describe("the RO-Crate", () => {
  const graph = () => read("second", "ro-crate-metadata.json")["@graph"] as Entity[];
  const entity = (id: string) => graph().find((each) => each["@id"] === id);

  test("describes the directory as the standard requires", () => {
    const descriptor = entity("ro-crate-metadata.json");
    expect(descriptor).toMatchObject({ "@type": "CreativeWork", about: { "@id": "./" } });
    const root = entity("./");
    expect(root?.["@type"]).toBe("Dataset");
    for (const needed of ["name", "description", "datePublished", "license"]) {
      expect(root?.[needed]).toBeTruthy();
    }
  });

  test("has each entity once, and no dangling reference", () => {
    const ids = graph().map((each) => each["@id"]);
    expect(new Set(ids).size).toBe(ids.length);
    const outside = referencesIn(graph()).filter((id) => !ids.includes(id));
    expect(new Set(outside)).toEqual(
      new Set(["https://w3id.org/ro/crate/1.1", "http://schema.org/CompletedActionStatus"]),
    );
  });

  test("lists every file with its actual digest, and every run with its files", () => {
    const files = graph().filter((each) => each["@type"] === "File");
    for (const file of files) {
      const bytes = readFileSync(
        path.join(getDirectory("second"), decodeURIComponent(file["@id"])),
      );
      if (file["sha256"] !== undefined) expect(file["sha256"]).toBe(sha256(bytes));
      if (file["contentSize"] !== undefined) expect(file["contentSize"]).toBe(String(bytes.length));
    }
    expect(files.filter((file) => file["sha256"] !== undefined)).toHaveLength(7);
    expect(entity("#a/one")).toMatchObject({
      "@type": "CreateAction",
      instrument: { "@id": "#evenly" },
      object: [{ "@id": "sources/content/%E6%97%A5%E6%9C%AC%20%E8%AA%9E.txt" }],
      result: ["out.json", "stdout.txt", "stderr.txt"].map((name) => ({
        "@id": `artifacts/a/one/${name}`,
      })),
      startTime: "2026-01-01T00:00:00.000Z",
      endTime: "2026-01-01T00:00:01.500Z",
    });
  });
});

function referencesIn(value: unknown): readonly string[] {
  if (Array.isArray(value)) return value.flatMap(referencesIn);
  if (typeof value !== "object" || value === null) return [];
  const entries = Object.entries(value);
  const [first] = entries;
  if (entries.length === 1 && first?.[0] === "@id") return [String(first[1])];
  return entries.flatMap(([, each]) => referencesIn(each));
}
