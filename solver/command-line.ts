import {
  command,
  type Flags,
  type Operand,
  type Program,
} from "@receipts/command-line/command-table.ts";
import { countMax, formatFlags, resultFlags } from "@receipts/command-line/common-flags.ts";
import { boundDefault, searchBoundDefault, searchBoundMax } from "./limits.ts";
import self from "./package.json" with { type: "json" };
import { tableFlags, tables } from "./table-flags.ts";

// The command table of `yichus`: each command's arguments, inputs and outputs. The implementations are in `commands/` and
// load on demand. Commands that cannot run in a browser are in `shell-commands.ts`.

export const pathsOperand = {
  valueName: "path",
  description: "Bosatsu files, or directories to search recursively",
  isVariadic: true,
  reads: true,
  fileSuffix: ".bosatsu",
} as const satisfies Operand;

const valueOperand = {
  description: "PACKAGE::name, or PACKAGE for its last value",
} as const satisfies Operand;

const warnFlags = {
  warn: { description: "report lint warnings without failing" },
} as const satisfies Flags;

export const batchFlags = {
  batch: {
    valueName: "file",
    description: "the operations, as JSON",
    isRequired: true,
    reads: true,
  },
} as const satisfies Flags;

export const admitFlags = {
  ...batchFlags,
  ...resultFlags,
  carry: {
    valueName: "file",
    description: "queue of operations left over from earlier batches; created if missing",
    reads: true,
    writes: true,
  },
  mode: {
    valueName: "mode",
    description: "admit in arrival order, or admit as many as possible",
    choices: ["greedy", "maximum"],
    default: "greedy",
  },
  replay: {
    valueName: "orders",
    description: "replay only the write order, or adversarial orders too",
    choices: ["witness", "all"],
    default: "all",
  },
  searchBound: {
    valueName: "n",
    description: "largest group of operations to search together (2^n states)",
    range: [0, searchBoundMax],
    default: searchBoundDefault,
  },
  ...formatFlags,
  explain: { description: "print why each operation was not admitted" },
  ...warnFlags,
} as const satisfies Flags;

const admit = command({
  name: "admit",
  description: "decide which operations of a batch are safe to apply as one write",
  examples: ["shop/ --batch batch-sample.json --result admission.json"],
  exitCodes:
    "0 decided; 1 an operation is inconclusive, or the handlers drift from the specification; 2 could not run; 3 internal error",
  manual: "docs/admit/",
  commonFlags: ["batch", "explain", "result"],
  operands: { paths: pathsOperand },
  flags: { ...admitFlags, ...tableFlags },
  run: async (args, context) =>
    (await import("./commands/admit.ts")).admitBatch({ ...args, tables }, context),
});

const check = command({
  name: "check",
  description: "report errors in Bosatsu packages without running them",
  examples: ["shop/"],
  details: `
Diagnostics go to standard error, or to standard output with --format json. Lint warnings count as errors
unless you pass --warn. The library packages are always available; a source package with the same name
replaces the library's.`,
  exitCodes: "0 the packages compile; 2 compilation failed, or a file could not be read",
  manual: "docs/bosatsu/",
  operands: { paths: pathsOperand },
  flags: { ...warnFlags, ...formatFlags },
  run: async (args, context) =>
    (await import("./commands/check.ts")).runCheckCommand(args, context),
});

const evaluate = command({
  name: "eval",
  description: "print the value of a Bosatsu definition or expression",
  examples: [
    "'add(1, 2)'",
    "'total([1, 2]).mul(3)' ledger.bosatsu",
    "Shop/Ledger::total shop/ --format json",
  ],
  details: `
The value goes to standard output; traces and diagnostics go to standard error. An expression can use every
name in the last file. A library name is imported automatically if exactly one package exports it.`,
  exitCodes: "0 the value was printed; 2 compilation failed, or the value does not exist",
  manual: "docs/bosatsu/",
  operands: {
    value: { description: "PACKAGE::name, PACKAGE for its last value, or an expression" },
    paths: { ...pathsOperand, isOptional: true },
  },
  flags: {
    ...warnFlags,
    numbers: { description: "with --format json, write an Int as a number instead of a string" },
    steps: {
      valueName: "n",
      description: "stop after this many steps (calls and loop iterations)",
      range: [1, countMax],
    },
    format: { ...formatFlags.format, description: "print a Bosatsu literal, or JSON" },
  },
  run: async (args, context) => (await import("./commands/eval.ts")).evalValue(args, context),
});

const interleave = command({
  name: "interleave",
  description: "check properties under every interleaving of concurrent operations",
  examples: [
    "transfers.bosatsu --scenario two.json --result result.json",
    "transfers.bosatsu --scenario two.json --replay result.json",
  ],
  details: `
The sources are handlers (Yichus/IO), properties (Yichus/Interleaving) and their imports. The scenario is
a JSON object: "schema" is "yichus.scenario/1", "operations" is an array of {"id", "operation", "input"}
that run concurrently, and "initial" maps cell names to initial values.

--replay takes a JSON array of operation ids, one per step, or an earlier result.`,
  exitCodes:
    "0 every property holds; 1 a property is violated or inconclusive; 2 could not run, and no result was written",
  manual: "docs/interleave/",
  operands: { paths: pathsOperand },
  flags: {
    scenario: {
      valueName: "file",
      description: "the concurrent operations, as JSON",
      isRequired: true,
      reads: true,
    },
    ...resultFlags,
    replay: {
      valueName: "file",
      description: "replay one schedule instead of exploring all",
      reads: true,
    },
    bound: {
      valueName: "n",
      description: "explore at most this many steps",
      range: [1, countMax],
      default: boundDefault,
    },
    ...formatFlags,
    ...warnFlags,
  },
  run: async (args, context) =>
    (await import("./commands/interleave.ts")).runInterleaveCommand(args, context),
});

const test = command({
  name: "test",
  description: "run the tests of Bosatsu packages",
  examples: ["shop/"],
  details: `
Runs the last value of type ProgTest in each package or, if there is none, the last value of type Test.
Tests that this value does not include are not run. Packages with neither are only counted. Test traces
and output go to standard error. Tests get no standard input, files, processes or clock.

No result is written on exit code 2.`,
  exitCodes:
    "0 all assertions passed; 1 an assertion failed; 2 compilation failed, a test could not finish, or there are no tests",
  manual: "docs/bosatsu/",
  operands: { paths: pathsOperand },
  flags: {
    ...warnFlags,
    ...formatFlags,
    result: {
      ...resultFlags.result,
      description: "write the suites and their counts to this file, as JSON",
    },
    filter: { valueName: "text", description: "run only packages whose name contains this text" },
  },
  run: async (args, context) => (await import("./commands/test.ts")).runTests(args, context),
});

const fmt = command({
  name: "fmt",
  description: "format Bosatsu source files",
  examples: ["shop/", "shop/ --check"],
  details: `
Indents by two spaces, normalizes spacing and collapses consecutive blank lines. Line breaks, comments and
meaning are preserved. Prints the name of each file that changes.`,
  exitCodes:
    "0 the files are formatted; 1 with --check, a file needs formatting; 2 a file could not be read or parsed, and no file was written",
  manual: "docs/bosatsu/",
  operands: { paths: pathsOperand },
  flags: { check: { description: "list the files that need formatting, without changing them" } },
  run: async (args, context) => (await import("./commands/fmt.ts")).formatSources(args, context),
});

const doc = command({
  name: "doc",
  description: "generate Markdown reference documentation from Bosatsu comments",
  examples: ["Yichus/Spec Yichus/IO", "shop/ --result shop.md"],
  exitCodes: "0 success; 2 the package does not exist or does not compile",
  manual: "docs/bosatsu/",
  operands: {
    what: {
      ...pathsOperand,
      description: "library packages, files or directories",
      valueName: "what",
    },
  },
  flags: {
    result: { ...resultFlags.result, description: "output file (default: standard output)" },
    format: { ...formatFlags.format, description: "print Markdown or JSON" },
  },
  run: async (args, context) => (await import("./commands/doc.ts")).documentPackages(args, context),
});

const run = command({
  name: "run",
  description: "run a Bosatsu program",
  examples: ["Shop/Report shop/ --args 2026 may"],
  details: `
The value must have type Main from Bosatsu/Prog. The program can read standard input and write to standard
output and standard error. It has no access to files, processes, the clock or environment variables.`,
  exitCodes: "the program's own, from 0 to 255; also 2 if it does not compile or cannot run",
  manual: "docs/bosatsu/",
  operands: { value: valueOperand, paths: pathsOperand },
  flags: {
    args: { valueName: "arg", description: "arguments to pass to the program", many: "in a row" },
    ...warnFlags,
  },
  run: async (args, context) => (await import("./commands/run.ts")).runProgram(args, context),
});

const verifyCertificate = command({
  name: "verify-certificate",
  description: "verify an admission result independently of the solver",
  examples: ["admission.json"],
  details: `
Recomputes the sums, intervals, deferral reasons, orders and counts in an admission result. The checker
uses neither the solver nor the Bosatsu evaluator, and lists the claims that only a rerun can verify.`,
  exitCodes:
    "0 every claim holds; 1 a claim is false; 2 the file is not an admission result, or was written with --compact",
  manual: "docs/admit/",
  operands: { file: { description: "a result file from `yichus admit --result`", reads: true } },
  run: async (args, context) =>
    (await import("./commands/verify-certificate.ts")).runVerifyCommand(args, context),
});

/** The `yichus` commands that work both in a shell and in the browser. */
export const yichus: Program = {
  name: "yichus",
  version: self.version,
  description:
    "Finds races, decides which operations of a batch are safe to apply as one write, and runs Bosatsu programs.",
  manual: "docs/",
  exitCodes: "0 success; 1 a check failed or was inconclusive; 2 could not run; 3 internal error",
  commands: [admit, check, evaluate, interleave, test, run, fmt, doc, verifyCertificate],
};
