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
import { nightly } from "../../tests/support/nightly.ts";
import { inRoot, root } from "../common/paths.ts";

// Interrupts commands while a server that they started is running. No process or directory may remain.

const scratch = mkdtempSync(path.join(os.tmpdir(), "receipts-stopped-"));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

const { manifest } = await readManifest();
const postgresRun = manifest.runs.find(({ requires }) => requires.includes("postgres"));
if (postgresRun === undefined) throw new Error("no run requires a server");

/** Creates a copy of the site with only the files needed to rerun one run. */
function createSiteCopy(run: Run): string {
  const copy = path.join(scratch, "copy");
  for (const { name } of run.materials) {
    mkdirSync(path.dirname(path.join(copy, "sources", name)), { recursive: true });
    cpSync(inRoot(name), path.join(copy, "sources", name));
  }
  const text = JSON.stringify({ ...manifest, runs: [run] });
  writeFileSync(path.join(copy, "deploy-manifest.json"), text);
  return copy;
}

/** Returns the ids of the processes whose command line contains this text. */
function findProcesses(text: string): readonly string[] {
  return readdirSync("/proc").filter((pid) => {
    if (!/^\d+$/.test(pid)) return false;
    try {
      return readFileSync(`/proc/${pid}/cmdline`, "utf8").includes(text);
    } catch {
      return false;
    }
  });
}

type SignalCase = readonly [NodeJS.Signals, readonly string[]];

describe.skipIf(!existsSync("/proc/self/cmdline"))(
  "an interrupted command leaves no process or temporary file behind",
  () => {
    const cases: readonly SignalCase[] = [
      ["SIGINT", ["scripts/audit.ts", createSiteCopy(postgresRun), "--rerun"]],
      ...nightly<SignalCase>(
        ["SIGHUP", ["tests/faults/simulate.ts", "--seeds", "1000"]],
        // The test runner then kills its workers, which started the servers.
        [
          "SIGTERM",
          ["node_modules/vitest/vitest.mjs", "run", "scripts/servers/postgres.e2e.test.ts"],
        ],
      ),
      ["SIGKILL", ["tests/faults/simulate.ts", "--faults", "line"]],
    ];

    test.for(cases)("when it receives %s: %o", async ([signal, args]) => {
      const temporary = mkdtempSync(path.join(scratch, "tmp-"));
      // Under root the server runs as another user, who must be able to reach its directory.
      for (const directory of [scratch, temporary]) chmodSync(directory, 0o755);
      const command = spawn(process.execPath, args, {
        cwd: root,
        env: { ...process.env, TMPDIR: temporary },
        stdio: ["ignore", "ignore", "pipe"],
      });
      let stderr = "";
      command.stderr.on("data", (bytes: Buffer) => {
        stderr += bytes.toString();
      });
      const isServerUp = () =>
        readdirSync(temporary).some((name) =>
          existsSync(path.join(temporary, name, ".s.PGSQL.5432")),
        );
      while (!isServerUp() && command.exitCode === null) await pause(10);
      expect(command.exitCode, stderr).toBeNull();
      const exited = once(command, "exit");
      command.kill(signal);
      await exited;
      const listLeftovers = () => [...findProcesses(temporary), ...readdirSync(temporary)];
      await expect.poll(listLeftovers).toEqual([]);
    });
  },
);
