import { spawnSync } from "node:child_process";
import { copyFileSync, existsSync, lstatSync, mkdirSync, rmSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { createTemporaryDirectory } from "@receipts/disk/cleanup-on-exit.ts";
import { resolveRealPath } from "../paths/real-path.ts";

// Finds the repository that answers for a file, and runs git there. Files are absolute paths without links.

/** Runs git with input, and returns the NUL-separated fields that it prints. Returns undefined if git fails. */
export type GitRunner = (args: readonly string[], input?: string) => readonly string[] | undefined;

/**
 * Asks git about files, which are given relative to the `top` of a working tree. They are `nested` if they belong to another
 * repository inside it. Returns undefined if git fails.
 */
type Question<Answer> = (
  git: GitRunner,
  names: readonly string[],
  place: { readonly top: string; readonly isNested: boolean },
) => ReadonlyMap<string, Answer> | undefined;

/**
 * `nearest`: the rules that decide a commit, which are those of the file's own repository. `all`: also those of every
 * enclosing repository up to the project's, and a repository that git refuses to open gives no file a clean answer.
 */
export type RuleScope = "nearest" | "all";

/** The empty repository of this process, since one command asks many questions. */
let emptyRepository: string | undefined;

/** Returns the path of each link on the way to a file, followed by its real path. The file need not exist. */
export function listResolvedPaths(name: string, root: string): readonly string[] {
  const links: string[] = [];
  let file = root;
  for (const part of name.split("/")) {
    file = path.join(file, part);
    if (!isLink(file)) continue;
    links.push(file);
    if (!existsSync(file)) return links;
    file = resolveRealPath(file);
  }
  return [...links, file];
}

/** Returns the top of the working tree that contains a directory. */
export function findRepository(directory: string): string | undefined {
  if (existsSync(path.join(directory, ".git"))) return directory;
  const parent = path.dirname(directory);
  return parent === directory ? undefined : findRepository(parent);
}

/**
 * Returns the top of a project's repository, or the project itself if it has none. A repository that ignores the whole
 * project, such as a home directory, says nothing about its files.
 */
export function findProjectBoundary(root: string): string {
  const top = findRepository(root);
  if (top === undefined || top === root) return root;
  const input = `./${path.relative(top, root)}\0`;
  return createGitRunner(top)(["check-ignore", "-z", "--stdin"], input)?.length ? root : top;
}

function isBelow(file: string, directory: string): boolean {
  return file.startsWith(path.join(directory, path.sep));
}

/** Returns whether a real path is in a working tree, and not in git's own directory. */
export function isInWorkingTree(file: string, top: string): boolean {
  return isBelow(file, top) && !path.relative(top, file).split(path.sep).includes(".git");
}

/**
 * Asks about the ignore rules or attributes of files, with one call for each repository. Where the project has no
 * repository, or git refuses to open it, the rule files still apply. If git cannot answer, each file gets `fallback`.
 */
export function askAboutRules<Answer>(
  files: readonly string[],
  root: string,
  scope: RuleScope,
  { ask, fallback }: { readonly ask: Question<Answer>; readonly fallback: Answer },
): ReadonlyMap<string, Answer> {
  const boundary = findProjectBoundary(root);
  const findTop = (file: string) => {
    const top = findRepository(path.dirname(file));
    return isBelow(file, root) && (top ?? "").length < boundary.length ? root : top;
  };
  const askAt = (top: string, members: readonly string[], isNested: boolean) => {
    const names = members.map((file) => path.relative(top, file));
    const hasRepository = findRepository(top) === top;
    const own = hasRepository ? ask(createGitRunner(top), names, { top, isNested }) : undefined;
    const answers = own ?? ask(openEmptyRepository(top), names, { top, isNested });
    const hasFailed = answers === undefined || (scope === "all" && hasRepository && !own);
    return {
      found: [...(answers ?? [])].map(([name, answer]) => [path.join(top, name), answer] as const),
      failed: (hasFailed ? members : []).map((file) => [file, fallback] as const),
    };
  };
  const results = [...groupFiles(files, findTop)].flatMap(([nearest, members]) => {
    const tops = [nearest];
    for (const top of tops)
      if (scope === "all" && isBelow(top, boundary)) tops.push(findTop(top) ?? boundary);
    return tops.map((top) => askAt(top, members, top !== nearest));
  });
  return new Map([...results.flatMap((it) => it.failed), ...results.flatMap((it) => it.found)]);
}

/** Groups files by the directory that `getTop` returns, and drops those without one. */
export function groupFiles(
  files: readonly string[],
  getTop: (file: string) => string | undefined,
): ReadonlyMap<string, readonly string[]> {
  const groups = new Map<string, string[]>();
  for (const file of new Set(files)) {
    const top = getTop(file);
    if (top === undefined) continue;
    const members = groups.get(top) ?? [];
    members.push(file);
    groups.set(top, members);
  }
  return groups;
}

/** Formats names for `--stdin -z`. The prefix keeps git from reading a leading colon as pathspec magic. */
export function formatPathInput(names: readonly string[]): string {
  return names.map((name) => `./${name}\0`).join("");
}

export function createGitRunner(cwd: string, options: readonly string[] = []): GitRunner {
  return (args, input = "") => {
    const { status, ...streams } = runGit(cwd, [...options, ...args], input);
    const [stdout, stderr] = [String(streams.stdout), String(streams.stderr)];
    // Only check-ignore reports "no match" with code 1.
    const hasNoMatch =
      status === 1 && args.includes("check-ignore") && !/^(?!warning:)./m.test(stderr);
    if (status !== 0 && !hasNoMatch) return undefined;
    return stdout === "" ? [] : stdout.replace(/\0$/, "").split("\0");
  };
}

export function runGit(cwd: string, args: readonly string[], input: string | Buffer = "") {
  // Git sets these for its hooks, where they would override the repository of `cwd`.
  const {
    GIT_DIR: _dir,
    GIT_WORK_TREE: _tree,
    GIT_INDEX_FILE: _index,
    ...env
  } = getGitEnvironment();
  return spawnSync("git", args, { cwd, env, input, maxBuffer: Infinity });
}

/** Returns the variables with which git prints English, and reads a path as its command line says. */
export function getGitEnvironment(): NodeJS.ProcessEnv {
  const kept = Object.entries(process.env).filter(([name]) => !/^GIT_\w+_PATHSPECS$/.test(name));
  return { ...Object.fromEntries(kept), LC_ALL: "C", GIT_TERMINAL_PROMPT: "0" };
}

/** Returns a runner that applies the rule files of a working tree through an empty repository, until the next call. */
export function openEmptyRepository(top: string): GitRunner {
  if (emptyRepository === undefined || !existsSync(path.join(emptyRepository, "HEAD"))) {
    emptyRepository = createTemporaryDirectory(path.join(os.tmpdir(), "receipts-rules-"));
    createGitRunner(emptyRepository)(["init", "--quiet", "--bare", "--template="]);
    mkdirSync(path.join(emptyRepository, "info"), { recursive: true });
  }
  for (const name of ["info/exclude", "info/attributes"]) {
    const [file, copy] = [path.join(top, ".git", name), path.join(emptyRepository, name)];
    rmSync(copy, { force: true });
    if (existsSync(file)) copyFileSync(file, copy);
  }
  return createGitRunner(top, [`--git-dir=${emptyRepository}`, `--work-tree=${top}`]);
}

function isLink(file: string): boolean {
  try {
    return lstatSync(file, { throwIfNoEntry: false })?.isSymbolicLink() === true;
  } catch {
    return false;
  }
}
