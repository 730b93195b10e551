import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { expect, test } from "vitest";

// A result is the same on every machine only if the programs do not depend on the machine. The exceptions are listed
// here, each with its reason.

const root = path.resolve(import.meta.dirname, "../..");

/**
 * Each entry has a machine-dependent feature, a pattern that finds its uses, an example, and the files that may use
 * it.
 */
const machineDependencies: readonly (readonly [string, RegExp, string, readonly string[]])[] = [
  [
    "functions whose last digits differ between engines",
    /\bMath\.(?:a?(?:sin|cos|tan)h?|atan2|exp|expm1|log|log1p|log2|log10|pow|cbrt|hypot)\b/,
    "Math.sin(1)",
    // Bosatsu provides these functions, and its published tests compare them with a tolerance.
    ["solver/bosatsu/evaluate/hosts/float64.ts"],
  ],
  [
    "random numbers",
    /\bMath\.random\b|\brandom(?:Bytes|Int|UUID)\(|\bgetRandomValues\(/,
    "crypto.getRandomValues(bytes)",
    // Used for the names of temporary directories, the ids of entries that a user appends (which no
    // run in the manifest does), the tag by which an admitter finds its statements on the server, its savepoints, and
    // the ports and secrets of an application race. A joined ledger marks its transaction with one.
    [
      "ledger/journal/random-bits.ts",
      "ledger/store/joined/transaction-identity.ts",
      "lib/disk/cleanup-on-exit.ts",
      "solver/admission/postgres/backends.ts",
      "solver/admission/postgres/commit/savepoint-name.ts",
      "race/front-ends/applications/ports.ts",
      "race/front-ends/proxy/listen.ts",
      "race/front-ends/scan/adapters/forced-login.ts",
    ],
  ],
  [
    "the clock",
    /\bDate\.now\b|\bnew Date\(\)|\bperformance\.now\b|\bhrtime\b/,
    "Date.now()",
    [
      "ledger/commands/node-services.ts",
      "ledger/commands/shell-user.ts",
      "ledger/in-page.ts",
      "ledger/worker.ts",
      // When an admitter reconnects, and retries operations that wait for a locked row.
      "solver/admission/postgres/guarded/guarded-write.ts",
      "solver/admission/postgres/commit/retry.ts",
      "solver/admission/postgres/faults/screen-callback.ts",
      "solver/admission/postgres/commit/wait-for-rows.ts",
      "solver/admission/postgres/connection.ts",
      "solver/admission/postgres/queue/batcher.ts",
      "solver/admission/postgres/queue/lock-waits.ts",
      "solver/admission/postgres/queue/row-holders.ts",
      // How long an operation has waited, for `stats()`.
      "solver/admission/postgres/queue/backlog.ts",
      "solver/admission/postgres/queue/submission.ts",
      // Whether a masked value, which no result contains, follows the clock.
      "race/drivers/future-times.ts",
      "race/drivers/overwritten-numbers.ts",
      "race/drivers/serial-runs.ts",
      // Deadlines for an application's processes and connections.
      "race/front-ends/applications/computing.ts",
      "race/front-ends/applications/processes.ts",
      "race/front-ends/applications/server-copy.ts",
      "race/front-ends/proxy/between-interleavings.ts",
      "race/front-ends/proxy/proxied-call.ts",
      "race/front-ends/proxy/silence.ts",
      "race/front-ends/scan/effects.ts",
      "race/front-ends/scan/postpone-expiry.ts",
      "race/front-ends/scan/race-requests.ts",
      "race/front-ends/scan/record.ts",
      "race/front-ends/scan/saved-states.ts",
      "race/front-ends/scan/shared-watch.ts",
    ],
  ],
  [
    "the locale",
    /\blocaleCompare\b|\.toLocale\w+\(|\bIntl\./,
    "a.localeCompare(b)",
    // Splits text into graphemes and joins names, with a fixed locale. A saved finding records the time zone of its rows.
    [
      "lib/formats/text/join-with-and.ts",
      "race/front-ends/applications/recording.ts",
      "race/front-ends/scan/postpone-expiry.ts",
      "race/front-ends/scan/save-findings.ts",
      "race/result/text/lanes.ts",
    ],
  ],
  [
    "names of the machine, its user or its directories",
    /\bos\.(?:hostname|userInfo|homedir|tmpdir|cpus|arch|platform)\b|\bprocess\.(?:pid|arch|platform)\b/,
    "os.hostname()",
    // Lock owners, the default ledger directory, features that need Linux, signals, and temporary directories.
    [
      "ledger/commands/file-lock.ts",
      "ledger/commands/shell-user.ts",
      "lib/disk/defer-signals.ts",
      "lib/disk/staging.ts",
      "race/database/start-server.ts",
      "race/front-ends/applications/sandbox.ts",
      "race/front-ends/applications/server-copy.ts",
    ],
  ],
];

const programs = ["lib/disk", "lib/formats", "ledger", "race", "solver"];

/** Lists the paths of the programs' modules, excluding tests and test helpers. */
function listModules(): readonly string[] {
  return programs
    .flatMap((directory) =>
      readdirSync(path.join(root, directory), { recursive: true, encoding: "utf8" }).map(
        (name) => `${directory}/${name.split(path.sep).join("/")}`,
      ),
    )
    .filter(
      (name) => name.endsWith(".ts") && !/node_modules|\/testing\/|\.test(ing)?\.ts$/.test(name),
    )
    .sort();
}

test.for(machineDependencies)("only the listed files use %s", ([, pattern, example, allowed]) => {
  expect(example).toMatch(pattern);
  const matchingFiles = listModules().filter((name) =>
    // Ignore examples in comments.
    pattern.test(readFileSync(path.join(root, name), "utf8").replaceAll(/^ *(?:\/\*)?\*.*$/gm, "")),
  );
  expect(matchingFiles).toEqual(allowed.toSorted());
});
