import { readFileSync } from "node:fs";
import { command, type Program } from "@receipts/command-line/table.ts";
import { whyNot } from "@receipts/disk/why.ts";
import { admitFlags, batch, countMax, format, paths, result, yichus } from "./command-line.ts";
import { templateNames } from "./init/templates.ts";
import self from "./package.json" with { type: "json" };
import { runsMaxDefault } from "./race/limits.ts";
import type { Level, RaceWorld } from "./race/race-task.ts";

// The commands of `yichus` that no page has: they ask for a server or an editor, or would make every page
// with the solver heavier.

const levels: Readonly<Record<string, readonly Level[]>> = {
  "read-committed": ["read committed"],
  "repeatable-read": ["repeatable read"],
  serializable: ["serializable"],
  all: ["read committed", "repeatable read", "serializable"],
};

/** The line width when the output is not a terminal. */
const widthDefault = 100;

const state = {
  takes: "file",
  about: "the balances to start from, as CSV or JSON",
  reads: true,
} as const;

const tables = () => import("./admission/tables.ts");

/** Extends the pages' `admit` with tables, states and compact results. */
const admit = command({
  name: "admit",
  about: "decide which operations of a batch are safe to apply as one write",
  notes: `
The sources are a specification (Yichus/Spec), the handlers that it speaks of (Yichus/IO) and all that
they import. The batch is a JSON array of {"id", "operation", "input"} in the order of arrival, the same one
a line, or a table with a column for each field of the input.

--state gives the balances to start from, as CSV or JSON: a key and its balance in each row. Without it
they are those that the specification starts with. --next-state writes them as they are after the write,
for the next batch. A key that the state lacks is unknown, unless the package of the specification
exports what it starts with: \`newcomers = Default(_ -> Some(0))\`.

Where operations only take from balances and add to them, a JSON file in the place of the sources is enough,
and no handler is replayed:
  {"operations": {"reserve": {"takes": ["show"], "amount": "seats"},
                  "release": {"adds": ["show"], "amount": "seats"}},
   "limits": {"not oversold": {"atLeast": 0}, "the hall": {"atMost": 150, "key": "late"}}, "newKeys": 0}

With --carry, the operations that the file holds stand before those of the batch, and the file is
written anew with all that is left out now. It remembers the state of the last write: balances from
before it are refused, since they would be spent twice.

Examples:
  yichus admit ledger.bosatsu ledger.spec.bosatsu ledger_handlers.bosatsu \\
    --batch batch-sample.json --result admission.json
  yichus admit shop/ --batch monday.json --state balances.csv --next-state balances-after.csv

Exit status: 0 every operation is decided and the replay is clean; 1 something is inconclusive or the
handlers drift from the specification; 2 nothing could be run, and no result is written; 3 the solver
contradicts its own replay.`,
  operands: { paths },
  flags: {
    ...admitFlags,
    state,
    nextState: {
      takes: "file",
      about: "where to write the balances after the write",
      writes: true,
    },
    compact: { about: "write the result in a short form, about as long as the batch" },
  },
  run: async (given, world) =>
    (await import("./tasks/admit.ts")).admitBatch({ ...given, tables }, world),
});

const explain = command({
  name: "explain",
  about: "explain the verdicts of operations in an earlier result",
  notes: `
Takes a result in its whole form or in that of --compact, whose reasons are added up again.

Example:
  yichus explain admission.json t4

Exit status: 0 explained; 2 there is no such operation, or the file is not a result.`,
  operands: {
    result: { about: "a result, as `yichus admit --result` writes it", reads: true },
    ids: { takes: "id", about: "operations by their id", isMany: true },
  },
  run: async ({ result: file, ids }, world) =>
    (await import("./tasks/explain.ts")).explain({ result: file, ids }, world),
});

const init = command({
  name: "init",
  about: "make a working folder from a template",
  notes: `
Each folder has a program, its test, a batch and the balances to start from, with three lines on what to
change. A file that is there already is not touched.

Example:
  yichus init seats
  cd seats
  yichus admit . --batch batch.csv --state balances.csv --explain

Exit status: 0 made; 2 it cannot be, and nothing is written.`,
  operands: { template: { about: templateNames.join(", ") } },
  flags: {
    folder: { takes: "folder", about: "where to make it; the template's name by default" },
  },
  run: async ({ template, folder }, world) => {
    const { init: make } = await import("./init/init.ts");
    const known = templateNames.find((name) => name === template);
    if (known !== undefined) return make({ template: known, folder }, world);
    world.error(`There is no template "${template}": there are ${templateNames.join(", ")}.\n`);
    return 2;
  },
});

const watch = command({
  name: "watch",
  about: "decide on a batch again whenever a file of it is saved",
  notes: `
Takes what \`yichus admit\` takes to decide, says why operations are left out, and writes nothing. Ctrl-C
ends it.`,
  operands: { paths },
  flags: {
    ...batch,
    state,
    mode: admitFlags.mode,
    searchBound: admitFlags.searchBound,
  },
  run: async (given, world) => {
    const [{ watching }, { admitBatch }] = await Promise.all([
      import("./init/watch.ts"),
      import("./tasks/admit.ts"),
    ]);
    const shown = { format: "text", explain: true, warn: true, replay: "all" } as const;
    const nowhere = { result: undefined, carry: undefined };
    const all = [...given.paths, given.batch, ...(given.state === undefined ? [] : [given.state])];
    return watching(all, world, async () => {
      world.out(process.stdout.isTTY ? "\u001b[2J\u001b[H" : "");
      await admitBatch({ ...given, ...shown, ...nowhere, tables }, world);
    });
  },
});

const exportBatch = command({
  name: "export",
  about: "write a decided batch for another tool to check",
  notes: `
Writes a decided batch of at most 20 operations for another tool, with what that tool has to find:
a TLA+ module (called Admission, as its file has to be), or accounts and transfers in the manner of
TigerBeetle with the code of each.

Exit status: 0 written; 2 it cannot be put to that tool, or nothing could be run.`,
  operands: { paths },
  flags: {
    ...batch,
    to: {
      takes: "tool",
      about: "what to write it for",
      choices: ["tla", "tigerbeetle"],
      isRequired: true,
    },
    out: {
      takes: "file",
      about: "where to write it; standard output unless given",
      writes: true,
    },
  },
  run: async (given, world) => (await import("./tasks/export.ts")).exportBatch(given, world),
});

const hunt = command({
  name: "hunt",
  about: "look for a batch on which the handlers depart from the specification",
  notes: `
Tries batches through the handlers: first one operation at a time, with equal keys, 0, negative amounts,
what a bound leaves and one more, and numbers past 2^31, 2^53 and 2^63; then at random, the same for the
same seed. What drifts is made as small as it can be, and --batch writes it for \`yichus admit\`.

Exit status: 0 nothing drifted, which proves nothing; 1 a drift was found; 2 nothing could be run.`,
  operands: { paths },
  flags: {
    runs: { takes: "n", about: "how many batches to try", whole: [0, countMax], otherwise: 2000 },
    seed: {
      takes: "n",
      about: "the seed of the random batches",
      whole: [0, countMax],
      otherwise: 1,
    },
    batch: {
      takes: "file",
      about: "where to write the smallest batch that drifts",
      writes: true,
    },
  },
  run: async (given, world) => (await import("./tasks/hunt.ts")).huntDrift(given, world),
});

const race = command({
  name: "race",
  about: "try every order of SQL transactions on a PostgreSQL of its own",
  notes: `
The file is SQL with parts that comments mark, so that psql reads it too:

  -- race: selling the last ticket
  -- setup
  create table products (id int primary key, stock int not null);
  insert into products values (1, 1);
  -- transaction ana
  begin;
  select stock from products where id = 1;
  update products set stock = /*stock*/1 - 1 where id = 1 and /*stock*/1 > 0;
  commit;
  -- transaction ben, retries 1
  …
  -- rule: nothing is sold that is not there
  select stock >= 0 from products;

/*stock*/1 is the value of the column stock that this transaction read before; the 1 is a sample. In a
rule, /*ana.stock*/1 is what ana read. Without a rule, an order is broken when it ends as no
one-after-the-other order does.

It starts a temporary server and connects to no other. PostgreSQL 15 or newer must be installed; set
POSTGRES_BINDIR to choose an installation.

Examples:
  yichus race last-ticket.sql
  yichus race last-ticket.sql --level all --result race.json
  yichus race last-ticket.sql --level all --expect race.json

Exit status: 0 every order is good, or the counts are those of --expect; 1 an order breaks a rule, or
something is not decided; 2 nothing could be run, and no result is written.`,
  operands: {
    file: { about: "SQL with the setup, the transactions and the rules", reads: true },
  },
  flags: {
    level: {
      takes: "level",
      about: "isolation level of the transactions",
      choices: Object.keys(levels),
      otherwise: "read-committed",
    },
    ...result,
    expect: {
      takes: "file",
      about: "an earlier result, whose counts have to come out again",
      reads: true,
    },
    runs: {
      takes: "n",
      about: "run at most this many orders at each level",
      whole: [1, countMax],
      otherwise: runsMaxDefault,
    },
    ...format,
  },
  run: async ({ file, level, ...options }, { out, error, write, progress }) => {
    const { raceTask } = await import("./race/race-task.ts");
    const { stdout } = process;
    return raceTask(
      file,
      { ...options, levels: levels[level] ?? [] },
      {
        read: readOctets,
        write: (path, text) => {
          write([{ path, text }]);
          return true;
        },
        out,
        error,
        progress: (at, runs) => progress(`${at}: ${runs} orders run`),
        width: stdout.isTTY ? stdout.columns : widthDefault,
      },
    );
  },
});

const readOctets: RaceWorld["read"] = (path) => {
  try {
    return { ok: true, octets: readFileSync(path) };
  } catch (error) {
    return { ok: false, why: whyNot(error) };
  }
};

const lsp = command({
  name: "lsp",
  about: "serve an editor over the language server protocol",
  notes: `
An editor starts this and talks to it over standard input and output; there is nothing to type.
It shows problems while one types, types and comments, definitions and uses, renames in all files,
completes names with their imports, and formats. For VS Code there is an extension in integrations/vscode;
in another editor name \`yichus lsp\` as the language server of *.bosatsu files.`,
  flags: {
    stdio: { about: "accepted because some editors pass it; has no effect" },
    "--clientProcessId": {
      takes: "pid",
      about: "exit when this process is gone; VS Code passes its own",
      whole: [1, 2 ** 31 - 1],
    },
  },
  run: async (_, { files }) => {
    const { serve } = await import("./language-server/server.ts");
    serve(files, self.version);
    return 0;
  },
});

const repl = command({
  name: "repl",
  about: "evaluate expressions as they are typed",
  notes: `
Where files are given, all names of the last one are known. A definition is kept for what follows; a line
that ends with : or an open bracket goes on until an empty one. :type EXPRESSION says a type.`,
  operands: { paths: { ...paths, isOptional: true } },
  run: async (given, world) => (await import("./repl/repl.ts")).repl(given, world),
});

/** All commands of `yichus` in a shell. */
export const yichusInShell: Program = {
  ...yichus,
  commands: [
    admit,
    ...yichus.commands.filter(({ name }) => name !== admit.name),
    explain,
    init,
    watch,
    exportBatch,
    hunt,
    race,
    lsp,
    repl,
  ],
};
