import { createHash } from "node:crypto";
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
} from "node:fs";
import path from "node:path";

type RenderOptions = {
  /** The repository root and the output directory. Both are absolute. */
  readonly root: string;
  readonly outDirectory: string;
  readonly environment: NodeJS.ProcessEnv;
  /** Renders the pages into `outDirectory`, and returns the exit code. */
  readonly render: () => Promise<number>;
};

/**
 * Paths that pages never read, or that follow from the others: the installed packages from the lock file, and
 * `build/deploy/`, which is written while Astro starts, from the sources and the results.
 */
const ignoredPaths =
  /^(?:\.git|\.astro|dist|build|artifacts\/(?:reuse\.json|\..*))$|\bnode_modules$/;

/**
 * Renders the pages, or restores the previous rendering into the same directory if no repository file, result or
 * setting has changed. Returns the exit code.
 */
export async function renderUnlessUnchanged(options: RenderOptions): Promise<number> {
  const { root, outDirectory, render } = options;
  const cacheDirectory = path.join(root, "build", "last-rendering");
  const digest = hashInputs(options);
  const cachedSite = path.join(cacheDirectory, digest);
  if (existsSync(cachedSite)) {
    for (const name of listSiteEntries(outDirectory))
      rmSync(path.join(outDirectory, name), { recursive: true });
    cpSync(cachedSite, outDirectory, { recursive: true });
    return 0;
  }
  const status = await render();
  // A file that changed during rendering may or may not be reflected in the pages.
  if (status !== 0 || hashInputs(options) !== digest) return status;
  rmSync(cacheDirectory, { recursive: true, force: true });
  mkdirSync(`${cachedSite}.new`, { recursive: true });
  // With its `filter` option, `cpSync` takes four times as long.
  for (const name of listSiteEntries(outDirectory))
    cpSync(path.join(outDirectory, name), path.join(`${cachedSite}.new`, name), {
      recursive: true,
    });
  renameSync(`${cachedSite}.new`, cachedSite);
  return 0;
}

/** Lists the top of the output directory, except a git repository that the pages are published from. */
function listSiteEntries(outDirectory: string): readonly string[] {
  return existsSync(outDirectory) ? readdirSync(outDirectory).filter((it) => it !== ".git") : [];
}

function hashInputs({ root, outDirectory, environment }: RenderOptions): string {
  const settings = Object.entries(environment).filter(([name]) =>
    /^(?:RECEIPTS_|GITHUB_|PUBLIC_|NODE_ENV)/.test(name),
  );
  const digest = createHash("sha256").update(
    JSON.stringify([process.version, outDirectory, settings.sort()]),
  );
  const hashPath = (name: string): void => {
    const file = path.join(root, name);
    if (ignoredPaths.test(name) || file === outDirectory) return;
    const stats = statSync(file, { throwIfNoEntry: false });
    if (stats?.isFile()) digest.update(`\n${name}\n${stats.size}\n`).update(readFileSync(file));
    if (!stats?.isDirectory()) return;
    for (const entry of readdirSync(file).sort()) hashPath(path.posix.join(name, entry));
  };
  hashPath(".");
  return digest.digest("hex");
}
