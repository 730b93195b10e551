import { complain, say } from "@receipts/command-line/terminal.ts";
import { rerun } from "receipts/commands/rerun.ts";
import { UnreadableManifest } from "receipts/runs/manifest-file.ts";
import { readShard } from "receipts/runs/selection.ts";
import { readArguments } from "./arguments.ts";
import { provided } from "./programs/provided.ts";

const usage = `npm run rerun [-- --only ID] [--shard I/N] [--twice] [--json]

Executes the runs of deploy-manifest.json from scratch, compares them with what was
accepted, and writes artifacts/.

  --only ID    only this run, or all under a prefix such as admission/
  --shard I/N  only the I-th of N parts, which together are all of them: for N machines
  --twice      execute each run a second time in another folder, time zone and locale,
               with folder listings reversed; both must agree
  --save DIR   leave what the runs gave in a folder, where npm run build -- --joined takes it up
  --builder F  write what this machine says of each run to a file, for a site built elsewhere
  --json       write the report as JSON to standard output, and the progress to standard error

Exit status: 0 all good; 1 something is bad, failed or unknown; 2 could not run.`;

const { values } = readArguments("rerun", {
  options: {
    only: { type: "string" },
    shard: { type: "string" },
    twice: { type: "boolean", default: false },
    save: { type: "string" },
    builder: { type: "string" },
    json: { type: "boolean", default: false },
    help: { type: "boolean", short: "h", default: false },
  },
});

const shard = values.shard === undefined ? undefined : readShard(values.shard);

if (values.help) {
  say(usage);
} else if (values.shard !== undefined && shard === undefined) {
  complain(`rerun: --shard takes I/N with I from 1 to N, such as 2/3; this is ${values.shard}.`);
  process.exitCode = 2;
} else {
  process.exitCode = await orUnreadable(() =>
    rerun({ only: values.only, shard }, { ...values, provided }),
  );
}

async function orUnreadable(work: () => Promise<number>): Promise<number> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof UnreadableManifest)) throw error;
    complain(`rerun: ${error.message}`);
    return 2;
  }
}
