import { isDeepStrictEqual } from "node:util";
import { command } from "@receipts/command-line/command-table.ts";
import { printError, printLine } from "@receipts/command-line/terminal.ts";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { dev } from "astro";
import { inRoot, manifestPath } from "receipts/project.ts";
import type { RunComparison } from "receipts/runs/index.ts";
import {
  findReaders,
  findStaleRuns,
  readManifest,
  showAcceptedResults,
  watchFiles,
} from "receipts/runs/index.ts";
import { runAsScript } from "./common/run-command.ts";
import { createLivePages } from "./dev-server/live-pages.ts";
import { openRunQueue } from "./dev-server/run-queue.ts";
import { runtimeProvider } from "./programs/provider.ts";
import { addPsqlToPath } from "./servers/psql-path.ts";

addPsqlToPath();
await runAsScript(
  command({
    name: "dev",
    description:
      "Starts the development server. When an input of a run changes, the run is executed again and the pages show the new result, with the verdict `edited` until you accept it. If a run fails, the error appears in the terminal and on the page, which keeps its last good result.",
    notes: `Runs without a current result are executed in the background. Until then, pages
show their accepted results as not run. Only a run that has no accepted result
for its current inputs is executed before the server starts.

A change in solver/ or ledger/ takes effect the next time a run is executed.`,
    flags: { port: { valueName: "port", description: "the port to listen on", default: "4321" } },
    run: async ({ port }) => {
      await startDevServer(Number(port));
      return 0;
    },
  }),
);

async function startDevServer(port: number): Promise<void> {
  const pages = createLivePages();
  const queue = openRunQueue(pages);
  const { manifest } = await readManifest();
  const stale = await findStaleRuns(manifest, runtimeProvider);
  const deferred = await showAcceptedResults(stale);
  const required = new Set([...stale].filter((id) => !deferred.has(id)));
  const reportError = (error: unknown) => {
    const message = getErrorMessage(error);
    printError(message);
    pages.showError(message);
  };
  let runsById = new Map(manifest.runs.map((run) => [run.id, run]));
  await watchFiles(
    async () => [manifestPath, ...(await readManifest()).manifest.runs.flatMap(getInputNames)],
    async () => {
      if (required.size === 0) return;
      printLine(`Executing ${required.size} of ${manifest.runs.length} runs first.`);
      await queue.runNow(required);
    },
    async (changed) => {
      try {
        const { runs } = (await readManifest()).manifest;
        const edited = runs.filter((run) => !isDeepStrictEqual(run, runsById.get(run.id)));
        runsById = new Map(runs.map((run) => [run.id, run]));
        // Rerun the runs that read a changed file, and those whose manifest entry was edited.
        await queue.runNow(new Set([...findReaders(changed, runs), ...edited.map(({ id }) => id)]));
      } catch (error) {
        reportError(error);
      }
    },
  );
  process.env["ASTRO_TELEMETRY_DISABLED"] = "1";
  const server = await dev({
    root: inRoot(),
    logLevel: "warn",
    server: { port, host: "127.0.0.1" },
    vite: { plugins: [pages.plugin] },
  });
  const url = `http://127.0.0.1:${server.address.port}${pages.base()}`;
  printLine(`Serving the site at ${url}`);

  if (deferred.size === 0) return;
  printLine(
    `Executing ${deferred.size} of ${manifest.runs.length} runs in the background. Until then, pages show their accepted results as not run.`,
  );
  // Request a page first, because that compiles the components, which would be slower while runs are executing.
  await fetch(`${url}en/`).then((response) => response.arrayBuffer(), reportError);
  await queue
    .runInBackground(deferred)
    .then(() => printLine("The background runs have finished."), reportError);
}

/** Returns the input file names of a manifest entry, which lists its inputs under `materials`. */
function getInputNames({ materials }: RunComparison["run"]): readonly string[] {
  return materials.map(({ name }) => name);
}
