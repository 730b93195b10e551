// The behavior of a scan that needs a process of its own: signals and time zones.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { canSandbox } from "../../../tests/support/can-sandbox.ts";
import { createOfficeFlags } from "./office.testing.ts";

const mainPath = join(import.meta.dirname, "../../../solver/main.ts");

const toArgs = (flags: Record<string, string>) =>
  Object.entries(flags).flatMap(([name, value]) => [`--${name}`, value]);

function createProject() {
  const cwd = mkdtempSync(join(tmpdir(), "scan-process-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const start = (args: readonly string[], TZ = "UTC") => {
    const command = [mainPath, "race", ...args, ...(canSandbox() ? [] : ["--no-sandbox"])];
    const child = spawn(process.execPath, command, {
      cwd,
      env: { ...process.env, TZ },
      detached: true,
    });
    onTestFinished(() => void child.kill("SIGKILL"));
    const chunks: Buffer[] = [];
    for (const stream of [child.stdout, child.stderr])
      stream.on("data", (chunk) => chunks.push(chunk));
    return {
      child,
      ended: once(child, "close").then(([status]) => ({ status, text: chunks.join("") })),
    };
  };
  return {
    start,
    has: (name: string) => existsSync(join(cwd, name)),
    read: (name: string) => readFileSync(join(cwd, name), "utf8"),
    write: (name: string, text: string) => writeFileSync(join(cwd, name), text),
  };
}

test.for([
  ["SIGINT", "group", 130],
  ["SIGTERM", "process", 143],
] as const)(
  "after %s to its %s, a scan reports what it has found as incomplete, and keeps the earlier result",
  async ([signal, target, code]) => {
    const { start, has, read, write } = createProject();
    const flags = createOfficeFlags("/like", "/stall");
    const outputs = { save: "races", result: "scan.json", report: "scan.html" };
    write("scan.json", "an earlier result");
    const { child, ended } = start(
      toArgs({ ...flags, scan: `${flags.scan}; touch stalled`, ...outputs }),
    );
    await once(child.stdout, "data");
    expect(has("races/post-like-twice.json")).toBe(true);
    process.kill(Number(child.pid) * (target === "group" ? -1 : 1), signal);
    expect(await ended).toEqual({
      status: code,
      text: expect.stringMatching(/Lost update on tasks.*\nBROKEN .*\nINCOMPLETE /s),
    });
    expect(read("scan.json")).toBe("an earlier result");
    expect(read("scan.html")).toContain("<title>Incomplete: an interrupted scan ");
    expect(await start(toArgs({ ...flags, expect: "scan.incomplete.json" })).ended).toEqual({
      status: 2,
      text: expect.stringContaining("this scan was interrupted"),
    });
  },
);

test("without a terminal, a scan prints its progress as lines", async () => {
  const { text } = await createProject().start(toArgs(createOfficeFlags("/like"))).ended;
  expect(text).toContain("progress: recording request 1\nprogress: 0 races run, about 1 left\n");
});

test("a finding with local expiry times works a day later in another time zone, or says that it may have expired", async () => {
  const { start, read, write } = createProject();
  const flags = { ...createOfficeFlags("/login/kim", "/invites/accept"), save: "races" };
  await start(toArgs(flags), "America/Phoenix").ended;
  const [path, dayMs] = ["races/post-invites-accept-twice.json", 86_400_000];
  const toDayBefore = (date: string) =>
    new Date(Date.parse(date) - dayMs).toISOString().slice(0, 10);
  const file = JSON.parse(read(path).replace(/\d{4}-\d\d-\d\d/g, toDayBefore));
  file.recording.recordedAt -= dayMs;
  write(path, JSON.stringify(file));
  const { status, text } = await start([path, "--first"], "Asia/Tokyo").ended;
  expect([status, text]).toEqual([1, expect.stringContaining("BROKEN")]);
  expect(text).not.toMatch(/tok[\da-f]{8}/);
  file.recording.tables.sessions.rows = [];
  write(path, JSON.stringify(file));
  expect(await start([path]).ended).toEqual({
    status: 2,
    text: expect.stringContaining("may have expired: scan again"),
  });
});
