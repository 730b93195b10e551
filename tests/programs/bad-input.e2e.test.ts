import { spawnSync } from "node:child_process";
import {
  chmodSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import os from "node:os";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { bundlePrograms } from "../../scripts/programs/bundle-cache.ts";
import { includesNightly, nightly } from "../support/nightly.ts";
import { signalBeforeRename } from "../support/signal-before-rename.ts";

import {
  admitCommand,
  type CommandLine,
  csvHeader,
  importCommand,
  validCsv,
} from "./bad-input.testing.ts";

let programs: ReadonlyMap<string, string>;
let directory = "";

beforeAll(async () => {
  programs = await bundlePrograms(["yichus", "evenly"]);
  directory = mkdtempSync(path.join(os.tmpdir(), "bad-input-"));
  // An unprivileged user must be able to enter the directory.
  chmodSync(directory, 0o755);
});
afterAll(() => rmSync(directory, { recursive: true, force: true }));

function write(name: string, content: string | Uint8Array): string {
  writeFileSync(path.join(directory, name), content);
  return name;
}

describe("when the result cannot be written", () => {
  /** The results have hundreds of kilobytes, or several megabytes in the nightly run. */
  const [operationCount, rowCount] = includesNightly ? [8190, 2000] : [500, 200];
  const batch = JSON.stringify(
    Array.from({ length: operationCount }, (_, index) => ({
      id: `t${index}`,
      operation: "transfer",
      input: { source: "alice", target: "bob", amount: "1" },
    })),
  );
  const table = csvHeader + validCsv.slice(csvHeader.length).repeat(rowCount);
  const yichusRow = ["yichus", () => admitCommand(write("file", batch))] as const;
  const evenlyRow = ["evenly", () => importCommand(write("file", table))] as const;
  // The programs share the code that writes, so CI tries only the first case with both.
  const largeCommands = [yichusRow, ...nightly(evenlyRow)];

  function runInShell(line: string, commandLine: CommandLine) {
    const [program = "", ...args] = commandLine;
    return spawnSync("bash", ["-c", line, process.execPath, programs.get(program) ?? "", ...args], {
      cwd: directory,
      encoding: "utf8",
    });
  }

  test.each([yichusRow, evenlyRow])(
    "%s: exceeding the file size limit keeps the old result and leaves no temporary file",
    (_, commandLine) => {
      write("result.json", "old");
      // Node writes its compile cache on exit, which exceeds the limit too.
      const line = 'ulimit -f 100; NODE_COMPILE_CACHE=empty-cache exec "$0" "$@"';
      const { status, stderr } = runInShell(line, commandLine());
      expect(stderr).toMatch(/file size limit was exceeded/);
      expect(status).toBe(2);
      expect(readFileSync(path.join(directory, "result.json"), "utf8")).toBe("old");
      rmSync(path.join(directory, "result.json"));
      expect(readdirSync(directory).filter((name) => name.includes("result"))).toEqual([]);
    },
  );

  test.each(largeCommands)(
    "%s: a full disk on stdout gives exit code 2 and an ENOSPC error",
    (_, commandLine) => {
      const { status, stderr } = runInShell(
        'exec "$0" "$@" > /dev/full',
        commandLine().slice(0, -2),
      );
      expect(stderr).toMatch(/standard output cannot be written: ENOSPC\.\n$/);
      expect(status).toBe(2);
    },
  );

  test.each(largeCommands)(
    "%s: a read-only directory gives exit code 2 and a permission error",
    (_, commandLine) => {
      const locked = path.join(directory, "locked");
      mkdirSync(locked, { recursive: true, mode: 0o555 });
      const nobody = 65_534;
      // Root may write anywhere.
      const user = process.getuid?.() === 0 ? { uid: nobody, gid: nobody } : {};
      const [program = "", ...args] = commandLine().slice(0, -1);
      const { status, stderr } = spawnSync(
        process.execPath,
        [programs.get(program) ?? "", ...args, path.join(locked, "r")],
        { cwd: directory, encoding: "utf8", ...user },
      );
      expect(stderr).toMatch(/permission denied/);
      expect(status).toBe(2);
      expect(readdirSync(locked)).toEqual([]);
    },
  );

  /** Preloaded into a program: sends it SIGKILL halfway through its first write to a file. */
  const killScript = `
    import fs from "node:fs";
    import { syncBuiltinESMExports } from "node:module";
    const { writeFileSync } = fs;
    fs.writeFileSync = (file, text) => {
      if (file === 1 || file === 2 || String(file).endsWith(".gitignore"))
        return writeFileSync(file, text);
      writeFileSync(file, text.slice(0, Math.ceil(text.length / 2)));
      process.kill(process.pid, "SIGKILL");
    };
    syncBuiltinESMExports();`;

  test.each(largeCommands)(
    "%s: SIGKILL in the middle of a write leaves the old result intact",
    (_, commandLine) => {
      write("result.json", "old");
      const [program = "", ...args] = commandLine();
      const preload = `--import=./${write("killer.mjs", killScript)}`;
      const before = new Set(readdirSync(directory));
      const { signal, stderr } = spawnSync(
        process.execPath,
        [preload, programs.get(program) ?? "", ...args],
        { cwd: directory, encoding: "utf8" },
      );
      expect(signal, stderr).toBe("SIGKILL");
      expect(readFileSync(path.join(directory, "result.json"), "utf8")).toBe("old");
      // The partial result proves that the kill came during the write.
      const partialFiles = globSync(".unfinished-*/*", { cwd: directory });
      expect(
        partialFiles.map((name) => readFileSync(path.join(directory, name), "utf8")[0]),
      ).toEqual(["{"]);
      for (const name of readdirSync(directory)) {
        if (!before.has(name)) rmSync(path.join(directory, name), { recursive: true });
      }
      rmSync(path.join(directory, "result.json"));
    },
  );
});

test.each(["SIGINT", "SIGTERM"] as const)(
  "%s between the renames of admit's queue and next state waits for both, and leaves no temporary directory",
  (signal) => {
    const rules = {
      operations: { transfer: { takes: ["source"], adds: ["target"], amount: "amount" } },
      limits: { "no overdraft": { atLeast: 0 } },
    };
    write("rules.json", JSON.stringify(rules));
    write("state.csv", "account,balance\nann,200\nbo,60\n");
    write("batch.csv", "id,source,target,amount\nrent,ann,bo,150\n");
    const [next, queue] = [`${signal}.csv`, `${signal}.json`];
    const words = `admit rules.json --batch batch.csv --state state.csv --next-state ${next} --carry ${queue}`;
    const args = [
      signalBeforeRename(signal, path.join(realpathSync(directory), next)),
      programs.get("yichus") ?? "",
      ...words.split(" "),
    ];
    expect(spawnSync(process.execPath, args, { cwd: directory }).signal).toBe(signal);
    expect(readFileSync(path.join(directory, next), "utf8")).toContain("ann,50");
    expect(readFileSync(path.join(directory, queue), "utf8")).toContain("rent");
    expect(globSync(".unfinished-*", { cwd: directory })).toEqual([]);
  },
);
