import { quoteArgument } from "../text/quote-argument.ts";

/**
 * Returns the commands that clone a site's repository into `directory`, enter it, and check out the published commit.
 * No page may name its commit, so they read it from `executionUrl`, the URL of `execution.json` as a shell argument.
 */
export function listCheckoutCommands(
  repository: string | undefined,
  directory: string,
  executionUrl: string,
): readonly string[] {
  const source =
    repository === undefined
      ? `"\${REPOSITORY:?set it to the URL of the repository}"`
      : quoteArgument(repository);
  return [
    `git clone ${source} ${directory}`,
    `cd ${directory}`,
    `commit=$(curl -fsSL ${executionUrl} | node -p 'JSON.parse(fs.readFileSync(0)).commit.sha')`,
    'git checkout --detach "$commit"',
  ];
}
