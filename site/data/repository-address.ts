import { fault } from "./fault.ts";

/** The environment variables that name the repository. */
type Environment = Readonly<
  Partial<Record<"RECEIPTS_REPOSITORY" | "GITHUB_SERVER_URL" | "GITHUB_REPOSITORY", string>>
>;

/**
 * Returns the repository's address from `RECEIPTS_REPOSITORY` or GitHub's variables. Returns undefined if
 * neither is set, and pages then omit the link.
 */
export function repositoryAddress(
  {
    RECEIPTS_REPOSITORY: named = "",
    GITHUB_SERVER_URL: server = "",
    GITHUB_REPOSITORY: name = "",
  }: Environment = process.env,
): string | undefined {
  if (named !== "") {
    return /^https?:\/\/[^\s"'`$\\]+$/.test(named)
      ? named
      : fault(undefined, `RECEIPTS_REPOSITORY is not a web address: ${named}`);
  }
  return server === "" || name === "" ? undefined : `${server}/${name}`;
}

/** Returns the commands that clone the repository and enter it, or none if its address is unknown. */
export function copyLines(address: string | undefined): readonly string[] {
  return address === undefined ? [] : [`git clone ${address} receipts`, "cd receipts"];
}
