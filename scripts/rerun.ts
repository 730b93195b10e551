import { command } from "@receipts/command-line/table.ts";
import { rerunEntry } from "receipts/command-line.ts";
import { rerunProject } from "receipts/commands/rerun-project.ts";
import { runAsScript } from "./run-command.ts";

// `receipts rerun --all`, with the flags that this site's workflows use to spread runs over machines.

const { name, about, selection, exitCodes, flags } = rerunEntry;

await runAsScript(
  command({
    name,
    about,
    notes: `Cached results are never used. Outputs are written to artifacts/.\n${exitCodes}`,
    flags: {
      only: { takes: "id", about: selection },
      shard: { takes: "i/n", about: "split the runs into N shards, and run only shard I" },
      ...flags,
      save: { takes: "directory", about: "save the outputs for `npm run build -- --joined`" },
      builder: {
        takes: "file",
        about: "write this machine's verdicts, for a site built elsewhere",
      },
      json: { about: "print the report as JSON, and progress to standard error" },
    },
    run: ({ only, ...options }) => rerunProject(only, { ...options, all: true }),
  }),
);
