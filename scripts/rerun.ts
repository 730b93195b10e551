import { command } from "@receipts/command-line/command-table.ts";
import { rerunEntry } from "receipts/command-line.ts";
import { rerunProject } from "receipts/commands/rerun.ts";
import { runAsScript } from "./common/run-command.ts";
import { addPsqlToPath } from "./servers/psql-path.ts";

// `receipts rerun --all`, with the flags that this site's workflows use to shard runs across machines.

const { name, about: description, selection, exitCodes, flags } = rerunEntry;

addPsqlToPath();
await runAsScript(
  command({
    name,
    description,
    notes: "Cached results are never used. Outputs are written to artifacts/.",
    exitCodes,
    flags: {
      only: { valueName: "id", description: selection, many: "repeated" },
      shard: {
        valueName: "i/n",
        description: "split the runs into N shards, and run only shard I",
      },
      ...flags,
      save: {
        valueName: "directory",
        description: "save the outputs for `npm run build -- --joined`",
      },
      builder: {
        valueName: "file",
        description: "write this machine's verdicts, for a site built elsewhere",
      },
      json: { description: "print the report as JSON, and progress to standard error" },
    },
    run: ({ only, ...options }) =>
      rerunProject(only.length === 0 ? undefined : only, { ...options, all: true }),
  }),
);
