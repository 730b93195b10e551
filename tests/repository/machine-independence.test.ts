import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { expect, test } from "vitest";

// A result is the same on every machine only when the programs ask the machine for nothing. What may ask
// is listed here, each with its reason, and nothing else does.

const root = path.resolve(import.meta.dirname, "../..");

/** A thing of the machine, how asking for it looks, an example, and the files that may. */
const askings: readonly (readonly [string, RegExp, string, readonly string[]])[] = [
  [
    "functions whose last digits differ between engines",
    /\bMath\.(?:a?(?:sin|cos|tan)h?|atan2|exp|expm1|log|log1p|log2|log10|pow|cbrt|hypot)\b/,
    "Math.sin(1)",
    // The language has these functions; its published tests compare them within a distance.
    ["solver/bosatsu/evaluate/hosts/float64.ts"],
  ],
  [
    "random numbers",
    /\bMath\.random\b|\brandom(?:Bytes|Int|UUID)\(|\bgetRandomValues\(/,
    "crypto.getRandomValues(bytes)",
    // Names of unfinished cache files and temporary directories, stamps of what a person appends, which no run of
    // the manifest does, and the ports and the password of an application race.
    [
      "ledger/journal/random-bits.ts",
      "lib/disk/cache.ts",
      "lib/disk/cleanup-on-exit.ts",
      "solver/race/application/ports.ts",
      "solver/race/proxy/listen.ts",
    ],
  ],
  [
    "the clock",
    /\bDate\.now\b|\bnew Date\(\)|\bperformance\.now\b|\bhrtime\b/,
    "Date.now()",
    [
      "ledger/commands/this-machine.ts",
      "ledger/commands/this-person.ts",
      "ledger/in-page.ts",
      "ledger/worker.ts",
      // Deadlines for an application's processes and connections.
      "solver/race/application/callers.ts",
      "solver/race/application/processes.ts",
      "solver/race/proxy/between-orders.ts",
      "solver/race/proxy/proxied-call.ts",
      "solver/race/proxy/silence.ts",
    ],
  ],
  ["the locale", /\blocaleCompare\b|\.toLocale\w+\(|\bIntl\./, "a.localeCompare(b)", []],
  [
    "names of the machine, its user or its folders",
    /\bos\.(?:hostname|userInfo|homedir|tmpdir|cpus|arch|platform)\b|\bprocess\.(?:pid|arch|platform)\b/,
    "os.hostname()",
    // Lock owners, the default ledger directory, features that need Linux, and temporary directories.
    [
      "ledger/commands/hold-file.ts",
      "ledger/commands/older-lock.ts",
      "ledger/commands/this-person.ts",
      "solver/language-server/library-files.ts",
      "solver/race/application/callers.ts",
      "solver/race/application/sandbox.ts",
      "solver/race/server/start-server.ts",
    ],
  ],
];

const programs = ["lib/disk", "lib/formats", "ledger", "solver"];

/** The modules of the programs, by their path; what only tests and servers of tests use is none. */
function modules(): readonly string[] {
  return programs
    .flatMap((folder) =>
      readdirSync(path.join(root, folder), { recursive: true, encoding: "utf8" }).map(
        (name) => `${folder}/${name.split(path.sep).join("/")}`,
      ),
    )
    .filter(
      (name) => name.endsWith(".ts") && !/node_modules|\/testing\/|\.test(ing)?\.ts$/.test(name),
    )
    .sort();
}

test.for(askings)("only what is listed asks for %s", ([, pattern, example, allowed]) => {
  expect(example).toMatch(pattern);
  const asking = modules().filter((name) =>
    // Examples in comments ask for nothing.
    pattern.test(readFileSync(path.join(root, name), "utf8").replaceAll(/^ *(?:\/\*)?\*.*$/gm, "")),
  );
  expect(asking).toEqual(allowed);
});
