import { readFileSync } from "node:fs";
import path from "node:path";
import { decodeManifest } from "@receipts/formats/engine/manifest.ts";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import type { AstroIntegrationLogger } from "astro";
import { refresh } from "receipts";
import type { ViteDevServer } from "vite";

/** Editors write a file in several steps, so events within this time count as one change. */
const debounceMs = 150;

/**
 * Reruns the manifest's changed commands before the first page is served and whenever an input changes, and then
 * reloads open pages. Logs each result that differs from the accepted (recorded) one.
 */
export async function watchAndRerun(
  server: ViteDevServer,
  logger: AstroIntegrationLogger,
  root: string,
): Promise<void> {
  let watchedFiles = watchInputs(server, root);
  let timer: NodeJS.Timeout | undefined;
  let isRunning = false;
  let isPending = false;

  const rerunPending = async () => {
    isPending = true;
    if (isRunning) return;
    isRunning = true;
    while (isPending) {
      isPending = false;
      await rerun(logger);
      watchedFiles = watchInputs(server, root);
      server.ws.send({ type: "full-reload" });
    }
    isRunning = false;
  };
  const onChange = (file: string) => {
    if (!watchedFiles.has(path.normalize(file))) return;
    clearTimeout(timer);
    timer = setTimeout(() => void rerunPending(), debounceMs);
  };
  for (const event of ["add", "change", "unlink"] as const) server.watcher.on(event, onChange);
  await rerun(logger);
}

async function rerun(logger: AstroIntegrationLogger): Promise<void> {
  try {
    await refresh({ log: (line) => logger.info(line) });
  } catch (error) {
    logger.error(getErrorMessage(error));
  }
}

/** Adds the manifest and every run input to the server's watcher, and returns those files. */
function watchInputs(server: ViteDevServer, root: string): ReadonlySet<string> {
  const names = ["deploy-manifest.json", ...readInputNames(root)];
  const files = new Set(names.map((name) => path.join(root, name)));
  server.watcher.add([...files]);
  return files;
}

/**
 * Returns the names of all runs' inputs (`materials` in the manifest). Returns an empty list if the manifest is
 * unreadable, because the rerun reports that error.
 */
function readInputNames(root: string): readonly string[] {
  try {
    const text = readFileSync(path.join(root, "deploy-manifest.json"), "utf8");
    return decodeManifest(text).runs.flatMap((run) => run.materials.map(({ name }) => name));
  } catch {
    return [];
  }
}
