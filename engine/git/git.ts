import { type ExecFileSyncOptions, execFileSync } from "node:child_process";
import path from "node:path";
import { root } from "../project.ts";
import { getGitEnvironment } from "./repositories.ts";

/** A file larger than this is compared by its digest alone. */
export const fileBytesMax = 2 ** 26;

/** Runs git in the project. Throws an error with git's standard error. */
export function git(...args: readonly string[]): Buffer {
  return runGit(args, { stdio: ["ignore", "pipe", "pipe"], maxBuffer: fileBytesMax });
}

/** Runs git in the project, with lines on standard input. The caller must limit the size of the output. */
export function gitWithInput(args: readonly string[], lines: readonly string[]): Buffer {
  return runGit(args, { input: `${lines.join("\n")}\n`, stdio: "pipe", maxBuffer: Infinity });
}

function runGit(
  args: readonly string[],
  options: Pick<ExecFileSyncOptions, "input" | "stdio" | "maxBuffer">,
): Buffer {
  return execFileSync("git", args, { ...options, cwd: root, env: getGitEnvironment() });
}

/** Returns the project directory relative to the repository root, or `.`. GitHub expects paths from that root. */
export function getProjectPathInRepository(): string {
  try {
    return (
      git("rev-parse", "--show-prefix")
        .toString()
        .replace(/\/?\n$/, "") || "."
    );
  } catch {
    // A checkout without git, or one that git distrusts, as in a container job.
    return path.relative(process.env["GITHUB_WORKSPACE"] || root, root) || ".";
  }
}

/** Returns a file of a commit by its path in the project; undefined when the commit lacks it. */
export function readFileAtCommit(commit: string, name: string): Buffer | undefined {
  try {
    return git("show", `${commit}:./${name}`);
  } catch {
    return undefined;
  }
}
