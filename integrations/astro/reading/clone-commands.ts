import { existsSync } from "node:fs";
import path from "node:path";
import { listCheckoutCommands } from "@receipts/formats/site/checkout-commands.ts";
import { parseBranch, parseRepositoryUrl } from "@receipts/formats/site/repository-url.ts";
import { quoteArgument } from "@receipts/formats/text/quote-argument.ts";

const installCommands = [
  ["package-lock.json", "npm ci"],
  ["pnpm-lock.yaml", "pnpm install --frozen-lockfile"],
  ["yarn.lock", "yarn install --frozen-lockfile"],
] as const;

/** Returns the commands that take a reviewer from an empty directory to an installed clone of the project at `root`. */
export function listCloneCommands(
  root: string,
  executionUrl: string,
  environment: NodeJS.ProcessEnv,
): readonly string[] {
  const repository = parseRepositoryUrl(environment);
  // Unless the publisher names a repository, the one around the project may be unrelated, such as a home directory.
  const top = (repository && findRepository(root)) ?? root;
  const subdirectory = path.relative(top, root).replaceAll(path.sep, "/");
  const [install = "npm install"] = [root, top].flatMap((directory) =>
    installCommands.flatMap(([file, command]) =>
      existsSync(path.join(directory, file)) ? command : [],
    ),
  );
  return [
    ...listCheckoutCommands(repository, "clone", executionUrl),
    ...(subdirectory === "" ? [] : [`cd ${quoteArgument(`./${subdirectory}`)}`]),
    install,
  ];
}

/** Returns the shell assignments that repeat this build's settings, with the time zone of GitHub Actions. */
export function formatBuildVariables(environment: NodeJS.ProcessEnv): string {
  const repository = parseRepositoryUrl(environment);
  const branch = parseBranch(environment["GITHUB_REF"]);
  return [
    "TZ=UTC",
    ...(repository === undefined ? [] : [`RECEIPTS_REPOSITORY=${quoteArgument(repository)}`]),
    ...(branch === undefined ? [] : [`GITHUB_REF=${quoteArgument(`refs/heads/${branch}`)}`]),
  ].join(" ");
}

function findRepository(directory: string): string | undefined {
  if (existsSync(path.join(directory, ".git"))) return directory;
  const parent = path.dirname(directory);
  return parent === directory ? undefined : findRepository(parent);
}
