import { command, type Flags, type Operand, type Program } from "@receipts/command-line/table.ts";
import { boundDefault, searchBoundDefault, searchBoundMax } from "./limits.ts";
import self from "./package.json" with { type: "json" };

// The commands of `yichus`, each with all that it takes, reads and writes. What a command does is in
// `tasks/`, and is loaded when it is asked for. Those that no page has are in `shell-commands.ts`.

export const countMax = 999_999_999;

export const paths = {
  takes: "path",
  about: "Bosatsu files, and folders that hold some at any depth",
  isMany: true,
  reads: true,
  ending: ".bosatsu",
} as const satisfies Operand;

const value = { about: "PACKAGE::name, or PACKAGE for its last value" } as const satisfies Operand;

const warn = { warn: { about: "report lints without failing on them" } } as const satisfies Flags;

export const format = {
  format: {
    takes: "format",
    about: "what to print",
    choices: ["text", "json"],
    otherwise: "text",
  },
} as const satisfies Flags;

export const batch = {
  batch: { takes: "file", about: "the operations, as JSON", isRequired: true, reads: true },
} as const satisfies Flags;

export const result = {
  result: { takes: "file", about: "where to write the result, as JSON", writes: true },
} as const satisfies Flags;

export const admitFlags = {
  ...batch,
  ...result,
  carry: {
    takes: "file",
    about: "what earlier batches have left out; made when it does not exist",
    reads: true,
    writes: true,
  },
  mode: {
    takes: "mode",
    about: "in arrival order, or as many as can be found",
    choices: ["greedy", "maximum"],
    otherwise: "greedy",
  },
  replay: {
    takes: "orders",
    about: "the order of the write, or also adversarial orders",
    choices: ["witness", "all"],
    otherwise: "all",
  },
  searchBound: {
    takes: "n",
    about: "search components of at most this many operations, a table of 2^n states each",
    whole: [0, searchBoundMax],
    otherwise: searchBoundDefault,
  },
  ...format,
  explain: { about: "print why each operation was not admitted" },
  ...warn,
} as const satisfies Flags;

const admit = command({
  name: "admit",
  about: "decide which operations of a batch are safe to apply as one write",
  notes: `
The sources are a specification (Yichus/Spec), the handlers that it speaks of (Yichus/IO) and all that
they import. The batch is a JSON array of {"id", "operation", "input"} in the order of arrival.

With --carry, the operations that the file holds stand before those of the batch, and the file is
written anew with all that is left out now. They are decided from the state that the specification starts
with: it has to be the one that the last write has left.

Example:
  yichus admit ledger.bosatsu ledger.spec.bosatsu ledger_handlers.bosatsu \\
    --batch batch-sample.json --result admission.json

Exit status: 0 every operation is decided and the replay is clean; 1 something is inconclusive or the
handlers drift from the specification; 2 nothing could be run, and no result is written; 3 the solver
contradicts its own replay.`,
  operands: { paths },
  flags: admitFlags,
  run: async (given, world) => (await import("./tasks/admit.ts")).admitBatch(given, world),
});

const check = command({
  name: "check",
  about: "say what is wrong with Bosatsu packages, without running them",
  notes: `
Problems go to standard error, or with --format json to standard output.
Exit status: 0 the packages compile; 2 they do not, or the files cannot be read.
A lint counts as an error unless --warn is given. The library packages are always there; a given package
takes the place of the one of its name.`,
  operands: { paths },
  flags: { ...warn, ...format },
  run: async (given, world) => (await import("./tasks/check.ts")).check(given, world),
});

const evaluate = command({
  name: "eval",
  about: "print a value of a Bosatsu package, or of an expression",
  notes: `
The value goes to standard output; what it traces, and problems, go to standard error. An expression knows
all names of the last file, and the library: what only one package exports is imported.

Examples:
  yichus eval 'add(1, 2)'
  yichus eval 'total([1, 2]).mul(3)' ledger.bosatsu
  yichus eval Shop/Ledger::total shop/
  yichus eval Shop/Ledger ledger.bosatsu --format json

Exit status: 0 the value is printed; 2 the packages do not compile, or there is no such value.`,
  operands: {
    value: { about: "PACKAGE::name, PACKAGE for its last value, or an expression" },
    paths: { ...paths, isOptional: true },
  },
  flags: {
    ...warn,
    numbers: { about: "with --format json, write an Int as a number and not as text" },
    steps: {
      takes: "n",
      about: "stop after this many steps (calls, and turns of loops)",
      whole: [1, countMax],
    },
    format: { ...format.format, about: "print a Bosatsu literal, or JSON" },
  },
  run: async (given, world) => (await import("./tasks/eval.ts")).evalValue(given, world),
});

const interleave = command({
  name: "interleave",
  about: "check properties under every interleaving of concurrent operations",
  notes: `
The sources are handlers (Yichus/IO), properties (Yichus/Interleaving) and all that they import. The
scenario is a JSON object: "schema" is "yichus.scenario/1", "operations" an array of {"id",
"operation", "input"} that run at the same time, "initial" what cells start with, by name.

A schedule to replay is a JSON array of ids, one for each step, or an earlier result.

Example:
  yichus interleave transfers.bosatsu --scenario two-transfers.json --result interleaving.json
  yichus interleave transfers.bosatsu --scenario two-transfers.json --replay interleaving.json

Exit status: 0 every property holds; 1 a property is violated or inconclusive; 2 nothing could be run,
and no result is written.`,
  operands: { paths },
  flags: {
    scenario: {
      takes: "file",
      about: "what runs at the same time, as JSON",
      isRequired: true,
      reads: true,
    },
    ...result,
    replay: { takes: "file", about: "follow one schedule in place of all", reads: true },
    bound: {
      takes: "n",
      about: "explore at most this many steps",
      whole: [1, countMax],
      otherwise: boundDefault,
    },
    ...format,
    ...warn,
  },
  run: async (given, world) => (await import("./tasks/interleave.ts")).interleave(given, world),
});

const test = command({
  name: "test",
  about: "run the tests of Bosatsu packages",
  notes: `
Of each package the last value of type ProgTest is run, or else the last one of type Test; what it
does not hold is not run. Packages without either are only counted. What tests trace and print goes to
standard error; there is nothing to read for them, and no files, processes or clock.

Exit status: 0 all assertions hold; 1 one does not; 2 the packages do not compile, tests cannot be run
to their end, or there are none. With 2 no result is written.`,
  operands: { paths },
  flags: {
    ...warn,
    ...format,
    result: { ...result.result, about: "write the suites with their counts here, as JSON" },
    filter: { takes: "text", about: "run only the packages whose name has this in it" },
  },
  run: async (given, world) => (await import("./tasks/test.ts")).runTests(given, world),
});

const fmt = command({
  name: "fmt",
  about: "write Bosatsu sources in one style",
  notes: `
Two spaces a level, one space where one belongs, no two blank lines in a row. Line breaks and comments stay
where they are, and so does the meaning. The names of the files that change are printed.

Exit status: 0 written, or with --check all are in style; 1 with --check one is not; 2 a file cannot be
parsed or read, and none is written.`,
  operands: { paths },
  flags: { check: { about: "write nothing, and say which files are not in style" } },
  run: async (given, world) => (await import("./tasks/fmt.ts")).formatSources(given, world),
});

const doc = command({
  name: "doc",
  about: "describe what Bosatsu packages export, from their comments, as Markdown",
  notes: `
Examples:
  yichus doc Yichus/Spec Yichus/IO
  yichus doc shop/ --result shop.md

Exit status: 0 written; 2 there is no such package, or it does not compile.`,
  operands: {
    what: { ...paths, about: "packages of the library, files and folders", takes: "what" },
  },
  flags: {
    result: { ...result.result, about: "where to write it; standard output unless given" },
    format: { ...format.format, about: "Markdown, or JSON" },
  },
  run: async (given, world) => (await import("./tasks/doc.ts")).documentPackages(given, world),
});

const run = command({
  name: "run",
  about: "run a program of a Bosatsu package",
  notes: `
The value is a Main of Bosatsu/Prog. It can read standard input and write standard output and standard
error; there are no files, no processes and no clock, and no variables of an environment.

Examples:
  yichus run Shop/Report shop/
  yichus run Shop/Report shop/ --args 2026 may

Exit status: what the program ends with, from 0 to 255; 2 also when it does not compile or cannot be run.`,
  operands: { value, paths },
  flags: {
    args: { takes: "word", about: "words that the program is given", many: "in a row" },
    ...warn,
  },
  run: async (given, world) => (await import("./tasks/run.ts")).runProgram(given, world),
});

const verifyCertificate = command({
  name: "verify-certificate",
  about: "add the result of an admission up again, without the solver",
  notes: `
Adds the result of an admission up again: sums, intervals, refusals, orders, counts. It knows neither
solver nor language, and lists what only a rerun can settle.

Exit status: 0 every claim holds; 1 one does not, and is named; 2 the file is not an admission result.`,
  operands: { file: { about: "a result, as `yichus admit --result` writes it", reads: true } },
  run: async (given, world) =>
    (await import("./tasks/verify-certificate.ts")).verifyCertificate(given, world),
});

/** The commands of `yichus` that work both in a shell and on a page. */
export const yichus: Program = {
  name: "yichus",
  version: self.version,
  about:
    "Decides and explains which operations of a batch can be applied as one write, for programs in Bosatsu.",
  notes: `
Exit status: 0 decided and clean, 1 something was found, 2 could not run, 3 an internal error.`,
  commands: [admit, check, evaluate, interleave, test, run, fmt, doc, verifyCertificate],
};
