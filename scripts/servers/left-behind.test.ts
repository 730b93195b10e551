import { spawn } from "node:child_process";
import { once } from "node:events";
import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import os from "node:os";
import path from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { readManifest } from "receipts/runs/index.ts";
import { afterAll, describe, expect, test } from "vitest";
import { inRoot, root } from "../paths.ts";

// Commands that start servers, stopped while one runs: neither a process nor a folder may stay.

const scratch = mkdtempSync(path.join(os.tmpdir(), "receipts-stopped-"));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

const { manifest } = await readManifest();
const found = manifest.runs.find(({ requires }) => requires.includes("postgres"));
if (found === undefined) throw new Error("no run requires a server");

/** A copy of the site with as much as a rerun of one run reads. */
function copyWith(run: Run): string {
  const copy = path.join(scratch, "copy");
  for (const { name } of run.materials) {
    mkdirSync(path.dirname(path.join(copy, "sources", name)), { recursive: true });
    cpSync(inRoot(name), path.join(copy, "sources", name));
  }
  const text = JSON.stringify({ ...manifest, runs: [run] });
  writeFileSync(path.join(copy, "deploy-manifest.json"), text);
  return copy;
}

/** The numbers of the processes that have this text among what they were started with. */
function processesWith(text: string): readonly string[] {
  return readdirSync("/proc").filter((pid) => {
    if (!/^\d+$/.test(pid)) return false;
    try {
      return readFileSync(`/proc/${pid}/cmdline`, "utf8").includes(text);
    } catch {
      return false;
    }
  });
}

describe.skipIf(!existsSync("/proc/self/cmdline"))("a stopped command leaves nothing", () => {
  const stopped: readonly (readonly [NodeJS.Signals, readonly string[]])[] = [
    ["SIGINT", ["scripts/audit.ts", copyWith(found), "--rerun"]],
    ["SIGHUP", ["tests/faults/simulate.ts", "--seeds", "1000"]],
    // The runner kills its own processes then, which have started the servers.
    ["SIGTERM", ["node_modules/vitest/vitest.mjs", "run", "scripts/servers/postgres.test.ts"]],
    ["SIGKILL", ["tests/faults/simulate.ts", "--faults", "line"]],
  ];

  test.for(stopped)("%s: %o", async ([signal, args]) => {
    const temporary = mkdtempSync(path.join(scratch, "tmp-"));
    // A server of root's runs as somebody else, who has to reach its folder.
    for (const folder of [scratch, temporary]) chmodSync(folder, 0o755);
    const command = spawn(process.execPath, args, {
      cwd: root,
      env: { ...process.env, TMPDIR: temporary },
      stdio: ["ignore", "ignore", "pipe"],
    });
    let said = "";
    command.stderr.on("data", (bytes: Buffer) => {
      said += bytes.toString();
    });
    const isServed = () =>
      readdirSync(temporary).some((name) =>
        existsSync(path.join(temporary, name, ".s.PGSQL.5432")),
      );
    while (!isServed() && command.exitCode === null) await pause(10);
    expect(command.exitCode, said).toBeNull();
    const ended = once(command, "exit");
    command.kill(signal);
    await ended;
    const left = () => [...processesWith(temporary), ...readdirSync(temporary)];
    await expect.poll(left).toEqual([]);
  });
});
