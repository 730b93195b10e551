import {
  parseRepositoryUrl,
  type RepositoryVariables,
} from "@receipts/formats/site/repository-url.ts";

/** Returns the repository's URL, or undefined if it is unknown. In that case, pages omit their links to the repository. */
export function getRepositoryUrl(variables: RepositoryVariables = process.env): string | undefined {
  return parseRepositoryUrl(variables);
}

/** Returns the commands that clone the repository and enter it, or none if its URL is unknown. */
export function getCloneCommands(url: string | undefined): readonly string[] {
  return url === undefined ? [] : [`git clone ${url} receipts`, "cd receipts"];
}
