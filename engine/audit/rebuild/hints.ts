import { quoteArgument } from "@receipts/formats/text/quote-argument.ts";
import type { BuildRecord, Fact } from "./build-record.ts";

// A hint quotes the publisher's record, so it never changes the verdict, and its command quotes or checks each value.

type Hint = { readonly label: string; readonly advise: (published: string | undefined) => string };

export const commitPattern = /^(?:[0-9a-f]{40}|[0-9a-f]{64})$/;

const hints: Readonly<Record<Fact, Hint>> = {
  commit: {
    label: "commit",
    advise: (sha = "") =>
      commitPattern.test(sha)
        ? `Build again after: git fetch && git checkout ${sha}`
        : "Ask the publisher for a build of a commit.",
  },
  tree: {
    label: "working tree",
    advise: (tree) =>
      tree === "clean"
        ? "Build again after: git stash --include-untracked"
        : "Ask the publisher for a build of a clean tree.",
  },
  repository: {
    label: "repository",
    advise: (url) =>
      url === undefined
        ? "Build again after: unset RECEIPTS_REPOSITORY GITHUB_REPOSITORY"
        : `Build again after: export RECEIPTS_REPOSITORY=${quoteArgument(url)}`,
  },
  branch: {
    label: "branch",
    advise: (name) =>
      name === undefined
        ? "Build again after: unset GITHUB_REF"
        : `Build again after: export GITHUB_REF=${quoteArgument(`refs/heads/${name}`)}`,
  },
  address: { label: "address", advise: (url) => adviseAstroOption("--site", url) },
  basePath: { label: "base path", advise: (path) => adviseAstroOption("--base", path) },
  node: {
    label: "Node version",
    advise: (version = "") =>
      /^\d+\.\d+\.\d+$/.test(version)
        ? `Build again with that version, for example after: nvm install ${version}`
        : "Ask the publisher which release to use.",
  },
};

/** Returns a hint for each fact in which two builds differ, with the command that matches the published value. */
export function listHints(published: BuildRecord, rebuilt: BuildRecord): string[] {
  return (Object.keys(hints) as Fact[]).flatMap((fact) => {
    const [theirs, ours] = [published.facts[fact], rebuilt.facts[fact]];
    if (theirs === ours) return [];
    const { label, advise } = hints[fact];
    return `The ${label} differs: ${theirs ?? "none"} in the published build, ${ours ?? "none"} in the rebuild. ${advise(theirs)}`;
  });
}

function adviseAstroOption(option: string, value: string | undefined): string {
  if (value === undefined) return "Build again without one.";
  return `Build again with the published one, as in: astro build ${option}=${quoteArgument(value)}`;
}
