import { command, type Flags, type Program } from "@receipts/command-line/table.ts";
import self from "./package.json" with { type: "json" };

// The command table of `receipts`. Each command's code is loaded only when it runs.

const format = {
  format: {
    takes: "format",
    about: "what is printed",
    choices: ["text", "json"],
    otherwise: "text",
  },
} as const satisfies Flags;

const exitMax = 255;

const init = command({
  name: "init",
  about: "make this folder a project whose results can be checked",
  run: async () => (await import("./commands/init.ts")).init(),
});

const add = command({
  name: "add",
  about: "add the result of a command: runs it, and writes down what it reads, writes and needs",
  notes: `
Type the command as you always do, in the folder where you do, after two dashes:

  receipts add cities/people -- python3 people.py cities.csv

It runs in an empty folder with the files that the command names. A file that it then misses is added, and it
runs again; what it writes are its results.`,
  operands: {
    id: { about: "its name, such as cities/people" },
    command: { about: "any program, with its arguments", isMany: true },
  },
  flags: {
    title: { takes: "text", about: "what the result is called on pages" },
    exit: {
      takes: "n",
      about: "the exit status that it must have",
      whole: [0, exitMax],
      otherwise: 0,
    },
    reads: { takes: "file", about: "a file that it reads and does not name", many: "repeated" },
    needs: { takes: "program", about: "another program that it starts", many: "repeated" },
  },
  run: async ({ id, command: typed, ...options }) =>
    (await import("./commands/add.ts")).add(id, typed, options),
});

const rerun = command({
  name: "rerun",
  about: "run again what has changed, and compare with what was accepted",
  notes: `
A run is left out when its files, its program and the versions of its tools are those of its last run here.
Exit status 1 when a result is not the accepted one.`,
  operands: {
    id: { about: "only this run, or all below a name such as cities/", isOptional: true },
  },
  flags: {
    all: { about: "run also what has not changed, as a workflow does" },
    twice: {
      about: "run each a second time in another folder, time zone and locale: both must agree",
    },
    ...format,
  },
  run: async ({ id, all, twice, format: as }) =>
    (await import("./commands/rerun-project.ts")).rerunProject(id, {
      all,
      twice,
      json: as === "json",
    }),
});

const accept = command({
  name: "accept",
  about: "accept the current results, which you then review and commit",
  notes: `
Writes digests into deploy-manifest.json, the results into accepted/, and figures into Markdown files between
their marks. build/accepted.html shows every place before and after. A workflow cannot accept.`,
  operands: { ids: { about: "only these runs", isMany: true, isOptional: true } },
  flags: { preview: { about: "only show what would change" } },
  run: async ({ ids, preview }) =>
    (await import("./commands/accept-project.ts")).acceptProject(ids ?? [], preview),
});

const dev = command({
  name: "dev",
  about: "run again whenever a file changes that a run reads",
  run: async () => (await import("./commands/dev.ts")).dev(),
});

const publish = command({
  name: "publish",
  about:
    "run everything, and put results, sources and their digests into a folder for anyone to check",
  operands: { folder: { about: "a built site, or a new folder" } },
  run: async ({ folder }) => (await import("./commands/publish.ts")).publish(folder),
});

const audit = command({
  name: "audit",
  about: "check a published folder or address: every file against its digest",
  operands: { place: { about: "a folder or an address" } },
  flags: {
    rerun: {
      about: "run everything again over the published sources, with this machine's programs",
    },
    manifest: { takes: "sha256", about: "the digest that its deploy-manifest.json must have" },
    execution: { takes: "sha256", about: "the digest that its execution.json must have" },
    ...format,
  },
  run: async ({ place, ...options }) => (await import("./commands/audit.ts")).audit(place, options),
});

const pullRequest = command({
  name: "pull-request",
  about: "in a workflow: run everything, and show on the pull request what it changes",
  notes: `
The action of this package starts it, and says with what. The comment is written with GITHUB_TOKEN; where that
may only read, the summary of the workflow has the same.`,
  run: async () => (await import("./workflow/pull-request.ts")).pullRequest(),
});

export const receipts: Program = {
  name: "receipts",
  version: self.version,
  about: "keeps published results true: runs the programs behind them again and says what changed",
  notes: `
Exit status: 0 all good; 1 a result is not what was accepted, or something was found; 2 it could not run.`,
  commands: [init, add, rerun, accept, dev, publish, audit, pullRequest],
};
