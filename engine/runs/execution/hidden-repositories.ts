/** The repositories inside the project that a command could not see. */
export type HiddenRepositories = {
  /** Their `.git` files or directories, by name in the project. */
  readonly names: readonly string[];
  /** Whether an execution with them gave another result. If not, that could not be tested. */
  readonly changeResult: boolean;
};

const advice =
  "Save what it needs from git to a file, and read that. If it searches a directory, exclude .git from the search.";

/** Returns the problem and its fix, as the rest of a sentence about a command. */
export function describeHiddenRepositories({ names, changeResult }: HiddenRepositories): string {
  const verb = changeResult ? "gives" : "may give";
  return `${verb} another result in your shell, because a run cannot see ${names.join(", ")}. ${advice}`;
}

/** Returns a warning about a run that is kept, although it misses these repositories. */
export function formatRepositoryWarnings(
  id: string,
  hidden: HiddenRepositories | undefined,
): readonly string[] {
  return hidden === undefined ? [] : [`warning: ${id} ${describeHiddenRepositories(hidden)}`];
}
