/** The environment variables that name the repository. */
export type RepositoryVariables = Readonly<
  Partial<Record<"RECEIPTS_REPOSITORY" | "GITHUB_SERVER_URL" | "GITHUB_REPOSITORY", string>>
>;

/**
 * Returns the repository's URL from `RECEIPTS_REPOSITORY` or GitHub's variables, or undefined if neither is set.
 * Throws if `RECEIPTS_REPOSITORY` is not an HTTP or HTTPS URL.
 */
export function parseRepositoryUrl({
  RECEIPTS_REPOSITORY: explicitUrl = "",
  GITHUB_SERVER_URL: server = "",
  GITHUB_REPOSITORY: name = "",
}: RepositoryVariables): string | undefined {
  if (explicitUrl === "") return server === "" || name === "" ? undefined : `${server}/${name}`;
  if (/^https?:\/\/[^\s"'`$\\]+$/.test(explicitUrl)) return explicitUrl;
  throw new Error(`RECEIPTS_REPOSITORY is not a web address: ${explicitUrl}`);
}

/** Returns the branch in a git ref such as `refs/heads/main`, or undefined for a tag or a pull request. */
export function parseBranch(gitRef: string | undefined): string | undefined {
  return /^refs\/heads\/(.+)$/.exec(gitRef ?? "")?.[1];
}
