import { createHash } from "node:crypto";
import {
  cpSync,
  existsSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
} from "node:fs";
import path from "node:path";

type Rendering = {
  /** The repository, and the folder that the pages go to; both absolute. */
  readonly root: string;
  readonly out: string;
  readonly environment: NodeJS.ProcessEnv;
  /** Renders the pages into `out`, and returns the exit status. */
  readonly render: () => Promise<number>;
};

/** What pages never read. The lock file stands for the packages. */
const unread =
  /^(?:\.git|\.astro|dist|build\/(?!deploy\b).*|artifacts\/(?:reuse\.json|\..*))$|\bnode_modules$/;

/**
 * Renders the pages, or copies the last ones into the same folder again when no file of the repository, no
 * result and no setting has changed. Returns the exit status.
 */
export async function renderUnlessUnchanged(rendering: Rendering): Promise<number> {
  const { root, out, render } = rendering;
  const home = path.join(root, "build", "last-rendering");
  const digest = digestOfInputs(rendering);
  const kept = path.join(home, digest);
  if (existsSync(kept)) {
    // Nothing of an earlier build stays, except a repository that the pages are published from.
    for (const name of existsSync(out) ? readdirSync(out) : []) {
      if (name !== ".git") rmSync(path.join(out, name), { recursive: true });
    }
    cpSync(kept, out, { recursive: true });
    return 0;
  }
  const status = await render();
  // A file that was saved meanwhile may or may not be in the pages.
  if (status !== 0 || digestOfInputs(rendering) !== digest) return status;
  rmSync(home, { recursive: true, force: true });
  cpSync(out, `${kept}.new`, { recursive: true, filter: (file) => path.basename(file) !== ".git" });
  renameSync(`${kept}.new`, kept);
  return 0;
}

function digestOfInputs({ root, out, environment }: Rendering): string {
  const settings = Object.entries(environment).filter(([name]) =>
    /^(?:RECEIPTS_|GITHUB_|PUBLIC_|NODE_ENV)/.test(name),
  );
  const digest = createHash("sha256").update(
    JSON.stringify([process.version, out, settings.sort()]),
  );
  const add = (name: string): void => {
    const file = path.join(root, name);
    if (unread.test(name) || file === out) return;
    const found = statSync(file, { throwIfNoEntry: false });
    if (found?.isFile()) digest.update(`\n${name}\n${found.size}\n`).update(readFileSync(file));
    if (!found?.isDirectory()) return;
    for (const entry of readdirSync(file).sort()) add(path.posix.join(name, entry));
  };
  add(".");
  return digest.digest("hex");
}
