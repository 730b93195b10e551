import {
  type RepositoryVariables,
  repositoryIn,
} from "@receipts/formats/site/repository-address.ts";

/** Returns the repository's address. Returns undefined if it is unknown, and pages then omit the link. */
export function repositoryAddress(
  variables: RepositoryVariables = process.env,
): string | undefined {
  return repositoryIn(variables);
}

/** Returns the commands that clone the repository and enter it, or none if its address is unknown. */
export function copyLines(address: string | undefined): readonly string[] {
  return address === undefined ? [] : [`git clone ${address} receipts`, "cd receipts"];
}
