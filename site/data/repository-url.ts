import {
  parseRepositoryUrl,
  type RepositoryVariables,
} from "@receipts/formats/site/repository-url.ts";

/** Returns the repository's URL. Returns undefined if it is unknown, and pages then omit the link. */
export function getRepositoryUrl(variables: RepositoryVariables = process.env): string | undefined {
  return parseRepositoryUrl(variables);
}

/** Returns the commands that clone the repository and enter it, or none if its URL is unknown. */
export function getCloneCommands(url: string | undefined): readonly string[] {
  return url === undefined ? [] : [`git clone ${url} receipts`, "cd receipts"];
}
