import fs from "node:fs";
import path from "node:path";
import { resolveRealPath } from "../../paths/real-path.ts";
import { inRoot, root } from "../../project.ts";

// A copy of the project gets a git directory of its own, so that a command sees the real tags and history but cannot
// change them.

export type GitDirectory = {
  readonly objects: string;
  /** The files and directories that define its state, by their name in a git directory. Some do not exist. */
  readonly state: ReadonlyMap<string, string>;
};

/** The repository that contains the project. */
export type ProjectRepository = GitDirectory & {
  /** Whether the project is a subdirectory of its working tree. */
  readonly isAbove: boolean;
};

/** A repository inside the project. */
export type NestedRepository = GitDirectory & {
  /** Its working tree, by name in the project. */
  readonly directory: string;
  /** Whether its `.git` is a file that names the git directory, as in a submodule. */
  readonly isLinked: boolean;
};

/** The entries of a git directory that are too large to copy. */
const storeNames = ["objects", "lfs", "modules"];

/** The entries that all working trees of a repository share. See gitrepository-layout(5). */
const sharedNames = ["config", "info", "packed-refs", "refs", "reftable", "shallow"];

/** Finds the repository without starting git. In a linked working tree or a submodule, `.git` is a file. */
export function findGitDirectory(): ProjectRepository | undefined {
  const project = resolveRealPath(root);
  let top = project;
  while (!fs.existsSync(path.join(top, ".git"))) {
    if (top === path.dirname(top)) return undefined;
    top = path.dirname(top);
  }
  const repository = openGitDirectory(top);
  return repository && { ...repository, isAbove: top !== project };
}

/** Finds the repository whose working tree is a directory of the project, such as a clone or a submodule. */
export function findNestedRepository(directory: string): NestedRepository | undefined {
  const repository = directory === "." ? undefined : openGitDirectory(inRoot(directory));
  if (repository === undefined) return undefined;
  const own = inRoot(directory, ".git");
  if (fs.statSync(own).isFile()) return { ...repository, directory, isLinked: true };
  // A search of the directory also finds the files that git does not need, such as the sample hooks.
  const state = fs
    .readdirSync(own, { withFileTypes: true })
    .filter((entry) => !entry.isSocket() && !storeNames.includes(entry.name))
    .map(({ name }) => [name, path.join(own, name)] as const);
  return { ...repository, directory, isLinked: false, state: new Map(state) };
}

function openGitDirectory(top: string): GitDirectory | undefined {
  const own = readPointer(path.join(top, ".git"), "gitdir: ") ?? path.join(top, ".git");
  const common = readPointer(path.join(own, "commondir"), "") ?? own;
  if (!fs.existsSync(path.join(own, "HEAD"))) return undefined;
  const splitIndex = fs.readdirSync(own).filter((name) => name.startsWith("sharedindex."));
  const state = new Map([
    ...sharedNames.map((name) => [name, path.join(common, name)] as const),
    ...["HEAD", "index", ...splitIndex].map((name) => [name, path.join(own, name)] as const),
  ]);
  return { objects: path.join(common, "objects"), state };
}

/** Creates a git directory with a copy of a repository's state. It borrows the objects, which can be huge. */
export function copyGitDirectory({ objects, state }: GitDirectory, target: string): void {
  fs.mkdirSync(path.join(target, "objects", "info"), { recursive: true });
  fs.writeFileSync(path.join(target, "objects", "info", "alternates"), `${objects}\n`);
  for (const [name, source] of state) {
    if (fs.existsSync(source))
      fs.cpSync(source, path.join(target, name), { recursive: true, dereference: true });
  }
  // The setting would lead git back to the user's working tree.
  const config = path.join(target, "config");
  if (fs.existsSync(config))
    fs.writeFileSync(config, fs.readFileSync(config, "utf8").replace(/^\s*worktree\s*=.*$/im, ""));
}

/** Returns the path that a file names, relative to its own directory; undefined if there is no such file. */
function readPointer(file: string, prefix: string): string | undefined {
  if (!fs.existsSync(file) || !fs.statSync(file).isFile()) return undefined;
  const target = fs.readFileSync(file, "utf8").slice(prefix.length).trim();
  return path.resolve(path.dirname(file), target);
}
