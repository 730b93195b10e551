import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";

// We do not own the names of our packages on npm, so a command that looks one up there installs a stranger's code.

const ownPackageName =
  /^(?:--package=)?(?:evenly|yichus|receipts|@receipts\/[\w-]+)(?:@\S*)?[.:]?$/;
/** Matches a package manager's command, and its arguments up to the end of the line, quotation or shell command. */
const commands =
  /\b(?:(npx|npm (?:exec|x))|(pnpx|bunx|bun x|(?:pnpm|yarn) dlx)|(?:npm|pnpm|bun|yarn(?: global)?) (?:install|i|add)) (?=([^\n`<&|;,)]*))/g;

/** Returns the commands in a text that would download a package under one of our names. */
function findDownloadsByName(text: string): readonly string[] {
  const joined = text.replaceAll(/ *\\\n\s*/g, " ").replaceAll(/\bnpx\n\s*/g, "npx ");
  return [...joined.matchAll(commands)].flatMap(([start, npx, otherRunner, rest = ""]) => {
    const args = rest.replaceAll(/["'\\]/g, "").split(/\s+/);
    const program = args.findIndex((arg) => !arg.startsWith("-"));
    const isRunner = npx !== undefined || otherRunner !== undefined;
    // The arguments after a program's name belong to that program.
    const packageArgs = isRunner && program >= 0 ? args.slice(0, program + 1) : args;
    if (npx !== undefined && packageArgs.includes("--no")) return [];
    return packageArgs.some((arg) => ownPackageName.test(arg)) ? [`${start}${rest}`] : [];
  });
}

test.each([
  ["npx NAME balances", true],
  ["Run `npx NAME`.", true],
  ["Run npx\nNAME init", true],
  ["npx --yes NAME@latest", true],
  ["npx --package=NAME rerun", true],
  ["npx NAME --no", true],
  ["npx --no -- astro build && npx NAME", true],
  ["npm exec -- NAME", true],
  ["pnpm dlx NAME", true],
  ["npm install --save-dev pg \\\n  NAME", true],
  ['"npm i -g NAME"', true],
  ["yarn add @NAME/astro", true],
  ["npx --no -- NAME balances", false],
  ["npx vitest run NAME", false],
  ["npm install ./NAME-0.1.0.tgz", false],
  ["npm install git+https://git.example/NAME", false],
])("%j is detected as a download by package name: %s", (command, downloads) => {
  expect(findDownloadsByName(command.replace("NAME", "receipts"))).toHaveLength(Number(downloads));
});

test("no tracked file has a command that downloads a package under one of our names", () => {
  // Files of earlier releases are kept as they were published.
  const fileList = execFileSync("git", ["ls-files", "-z", ".", ":!tests/release/fixtures"], {
    encoding: "utf8",
  });
  const files = fileList.split("\0").filter((file) => existsSync(file));
  expect(files).toContain("README.md");
  const offendingCommands = files.flatMap((file) =>
    findDownloadsByName(readFileSync(file, "latin1")).map((command) => `${file}: ${command}`),
  );
  expect(offendingCommands).toEqual([]);
});
