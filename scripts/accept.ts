import { complain, say } from "@receipts/command-line/terminal.ts";
import { accept, isWorkflow } from "receipts/commands/accept.ts";
import { UnreadableManifest } from "receipts/runs/manifest-file.ts";
import { readArguments } from "./arguments.ts";
import { provided } from "./programs/provided.ts";

const usage = `npm run accept [-- ID ...] [-- --preview]

Executes the runs and takes what they gave as the accepted results: digests into
deploy-manifest.json, the documents into accepted/. The change is then yours to review
and commit. A workflow cannot accept.

What changed is in build/accepted.html, for reading, and build/accepted.md, for a pull request:
verdicts flipped, bands and balances moved, every place of every document before and after, with its
line in accepted/.

  --preview   only those two files: take nothing in

Exit status: 0 written; 1 a run did not finish as declared, nothing was written; 2 could not run.`;

const { values, positionals } = readArguments("accept", {
  allowPositionals: true,
  options: {
    preview: { type: "boolean", default: false },
    help: { type: "boolean", short: "h", default: false },
  },
});

if (values.help) {
  say(usage);
} else if (isWorkflow(process.env)) {
  complain("accept: a workflow cannot accept results. Run it yourself and commit what it writes.");
  process.exitCode = 2;
} else {
  process.exitCode = await acceptOrSay();
}

async function acceptOrSay(): Promise<number> {
  try {
    return await accept(positionals, { provided, previewOnly: values.preview });
  } catch (error) {
    if (!(error instanceof UnreadableManifest)) throw error;
    complain(`accept: ${error.message}`);
    return 2;
  }
}
