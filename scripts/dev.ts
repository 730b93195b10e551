import { complain, say } from "@receipts/command-line/terminal.ts";
import { dev } from "astro";
import { inRoot, manifestPath } from "receipts/project.ts";
import type { Judged } from "receipts/runs/index.ts";
import {
  explanation,
  progressLine,
  readersOf,
  readManifest,
  rerunEdited,
  staleRuns,
  watchFiles,
} from "receipts/runs/index.ts";
import { readArguments } from "./arguments.ts";
import { livePages } from "./developing/live-pages.ts";
import { provided } from "./programs/provided.ts";

const usage = `npm run dev [-- --port PORT]

Starts the development server. When an input of a run changes, the run is executed again and the pages
show the new result, with the verdict \`edited\` until you accept it. If a run fails, the error appears in
the terminal and on the page, which keeps its last good result.

A change in solver/ or ledger/ takes effect the next time a run is executed.`;

const { values } = readArguments("dev", {
  options: {
    port: { type: "string", default: "4321" },
    help: { type: "boolean", short: "h", default: false },
  },
});

if (values.help) say(usage);
else await develop(Number(values.port));

async function develop(port: number): Promise<void> {
  const pages = livePages();
  const rerun = async (ids: ReadonlySet<string>) => {
    const failed: Judged[] = [];
    await rerunEdited(ids, provided, (judged) => {
      say(progressLine(judged));
      if (judged.verdict !== "good") say(`\n${explanation(judged)}\n`);
      if (judged.verdict === "fail") failed.push(judged);
    });
    pages.reload();
    for (const each of failed) pages.showFault(explanation(each));
  };

  const { manifest } = await readManifest();
  const stale = await staleRuns(manifest, provided);
  if (stale.size > 0) {
    say(`Executing ${stale.size} of ${manifest.runs.length} runs first.`);
    await rerun(stale);
  }
  process.env["ASTRO_TELEMETRY_DISABLED"] = "1";
  const server = await dev({
    root: inRoot(),
    logLevel: "warn",
    server: { port, host: "127.0.0.1" },
    vite: { plugins: [pages.plugin] },
  });
  say(`Serving the site at http://127.0.0.1:${server.address.port}${pages.base()}`);

  let rows = new Map(manifest.runs.map((run) => [run.id, run]));
  await watchFiles(
    async () => [manifestPath, ...(await readManifest()).manifest.runs.flatMap(namesOf)],
    async (changed) => {
      try {
        const { runs } = (await readManifest()).manifest;
        const edited = runs.filter(
          (run) => JSON.stringify(run) !== JSON.stringify(rows.get(run.id)),
        );
        rows = new Map(runs.map((run) => [run.id, run]));
        await rerun(new Set([...readersOf(changed, runs), ...edited.map(({ id }) => id)]));
      } catch (problem) {
        const message = problem instanceof Error ? problem.message : String(problem);
        complain(message);
        pages.showFault(message);
      }
    },
  );
}

function namesOf({ materials }: Judged["row"]): readonly string[] {
  return materials.map(({ name }) => name);
}
