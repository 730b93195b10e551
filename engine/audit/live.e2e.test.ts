import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import os from "node:os";
import path from "node:path";
import { escapeHtml } from "@receipts/formats/text/escape-html.ts";
import { afterAll, afterEach, describe, expect, test } from "vitest";
import { inRoot } from "../project.ts";
import { openUncachedCopy, waitForClean } from "./live.ts";
import { type AuditReport, audit } from "./standalone/index.ts";

const scratch = mkdtempSync(path.join(os.tmpdir(), "receipts-live-"));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

let close: () => void = () => undefined;
afterEach(() => close());

type Answer = { readonly status: number; readonly text: string };

/** Starts a host that records the requested URLs, and returns its origin. */
async function host(answer: (url: string) => Answer): Promise<string> {
  const server = createServer((request, response) => {
    const { status, text } = answer(request.url ?? "");
    response.writeHead(status).end(text);
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  close = () => server.close();
  const bound = server.address();
  if (bound === null || typeof bound === "string") throw new Error("the server has no port");
  return `http://127.0.0.1:${bound.port}/receipts`;
}

function createReport(status: AuditReport["status"], found = 0): AuditReport {
  const problems = Array.from({ length: found }, (_, at) => ({
    kind: "changed" as const,
    name: `file-${at}`,
    sentence: `file-${at} is changed.`,
  }));
  const nothing = {
    runs: 0,
    files: 0,
    bytes: 0,
    manifest: null,
    execution: null,
    heldByManifest: 0,
    pages: 0,
    figures: 0,
    trusted: "nothing" as const,
    notChecked: [],
    signatures: [],
  };
  return { status, place: "somewhere", problems, ...nothing };
}

describe("after a deploy", () => {
  test("each audit attempt uses new URLs, which bypass the host's cache", async () => {
    const kept = new Map<string, Answer>();
    let deployed = "old";
    const address = await host((url) => {
      const answer = kept.get(url) ?? { status: 200, text: deployed };
      kept.set(url, answer);
      return answer;
    });
    const read = async (stamp: string) => {
      const bytes = await openUncachedCopy(address, stamp).read("日本 語/a.json");
      return new TextDecoder().decode(bytes);
    };
    expect(await read("1")).toBe("old");
    deployed = "new";
    expect(await read("1")).toBe("old");
    expect(await read("2")).toBe("new");
    expect([...kept.keys()][0]).toBe(`/receipts/${encodeURIComponent("日本 語")}/a.json?live=1`);
  });

  test.for([
    [404, 1, "missing"],
    [410, 1, "missing"],
    [503, 2, "could not check"],
  ] as const)("a host that responds with %s", async ([status, ended, kind]) => {
    const address = await host(() => ({ status, text: "" }));
    const report = await audit(openUncachedCopy(address, "1"));
    expect(report.problems).toMatchObject([{ kind, name: "deploy-manifest.json" }]);
    expect(report.status).toBe(kind === "missing" ? 2 : ended);
  });

  test("the audit is repeated until it is clean, and then stops", async () => {
    const logged: string[] = [];
    const attempts: number[] = [];
    const report = await waitForClean(
      async (attempt) => {
        attempts.push(attempt);
        return attempt < 3 ? createReport(attempt === 1 ? 2 : 1, attempt) : createReport(0);
      },
      { minutes: 1, log: (line) => logged.push(line), every: 0.01 },
    );
    expect(report.status).toBe(0);
    expect(attempts).toEqual([1, 2, 3]);
    expect(logged).toEqual([
      "Not clean yet: 1 found. Retrying in 0.01 s",
      "Not clean yet: 2 found. Retrying in 0.01 s",
    ]);
  });

  test.for([0, 0.005])(
    "the last report is returned after %f minutes, whether or not it is clean",
    async (minutes) => {
      let attempts = 0;
      const report = await waitForClean(
        async () => {
          attempts += 1;
          return createReport(1, attempts);
        },
        { minutes, log: () => undefined, every: 0.005 },
      );
      expect(report).toMatchObject({ status: 1, problems: { length: attempts } });
      expect(attempts > 1).toBe(minutes > 0);
    },
  );

  test.for([
    ["a folder", [scratch, "--wait", "1"], "audit: --wait needs a URL."],
    [
      "no whole number",
      ["https://nobody.invalid/", "--wait", "0.5"],
      "audit: --wait takes a whole number",
    ],
  ] as const)("--wait with %s is rejected", ([, args, message]) => {
    const { status, stdout, stderr } = readAuditProgram(args);
    expect([status, stdout]).toEqual([2, ""]);
    expect(stderr).toContain(message);
  });
});

/** Runs `npm run audit` with only the given workflow variables. */
function readAuditProgram(args: readonly string[], env: Readonly<Record<string, string>> = {}) {
  return spawnSync(process.execPath, [inRoot("scripts/audit.ts"), ...args], {
    cwd: inRoot(),
    encoding: "utf8",
    env: {
      PATH: process.env["PATH"] ?? "",
      NODE_COMPILE_CACHE: process.env["NODE_COMPILE_CACHE"],
      ...env,
    },
  });
}

describe("in a workflow", () => {
  test("the audit writes at most ten annotations, and the whole report to the summary", () => {
    const copy = mkdtempSync(path.join(scratch, "copy-"));
    const manifest = { schema: "receipts.manifest/1", runs: [] };
    writeFileSync(path.join(copy, "deploy-manifest.json"), JSON.stringify(manifest));
    const lines = Array.from({ length: 14 }, (_, at) => `${"0".repeat(64)}  page<b>&${at}.html`);
    writeFileSync(path.join(copy, "SHA256SUMS"), `${lines.join("\n")}\n`);
    const summary = path.join(scratch, "summary.md");
    writeFileSync(summary, "");
    const workflow = { GITHUB_ACTIONS: "true", GITHUB_STEP_SUMMARY: summary };
    const { status, stdout } = readAuditProgram([copy], workflow);
    expect(status).toBe(1);
    const found = stdout.split("\n").filter((line) => /^(missing|changed): /.test(line));
    expect(found.length).toBeGreaterThan(14);
    const annotations = stdout.split("\n").filter((line) => line.startsWith("::error"));
    expect(annotations).toHaveLength(10);
    expect(annotations[0]).toMatch(/^::error title=Audit%3A missing::SHA256SUMS does not list /);
    expect(annotations.at(-1)).toBe(`::error::${found.length - 9} more findings are in the log.`);
    const written = readFileSync(summary, "utf8");
    expect(written).toMatch(/^<h2>Audit<\/h2>/);
    // Names in a copy are text there, whatever they look like.
    expect(written).not.toContain("<b>");
    for (const line of found) expect(written).toContain(escapeHtml(line));

    // Outside of one, the report is all.
    const alone = readAuditProgram([copy]);
    expect(alone.stdout).not.toContain("::error");
    expect(stdout).toContain(alone.stdout);
  });
});
