/** The environment variables that name the repository. */
export type RepositoryVariables = Readonly<
  Partial<Record<"RECEIPTS_REPOSITORY" | "GITHUB_SERVER_URL" | "GITHUB_REPOSITORY", string>>
>;

/**
 * Returns the repository's address from `RECEIPTS_REPOSITORY` or GitHub's variables, or undefined if neither is
 * set. Throws when `RECEIPTS_REPOSITORY` is not a web address.
 */
export function repositoryIn({
  RECEIPTS_REPOSITORY: named = "",
  GITHUB_SERVER_URL: server = "",
  GITHUB_REPOSITORY: name = "",
}: RepositoryVariables): string | undefined {
  if (named === "") return server === "" || name === "" ? undefined : `${server}/${name}`;
  if (/^https?:\/\/[^\s"'`$\\]+$/.test(named)) return named;
  throw new Error(`RECEIPTS_REPOSITORY is not a web address: ${named}`);
}
