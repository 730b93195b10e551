import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, realpathSync } from "node:fs";
import path from "node:path";
import { CannotRunError } from "@receipts/command-line/context.ts";
import { printError } from "@receipts/command-line/terminal.ts";
import { type BuildSettings, decodeExecution } from "@receipts/formats/engine/execution.ts";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { placeOf } from "receipts/audit/standalone/index.ts";
import { getCommit } from "receipts/publish/index.ts";
import { inRoot } from "../common/paths.ts";

const rebuildDirectory = "build/rebuild";
const webAddress = /^https?:\/\/[\w.~%:/+-]+$/;

/** The settings come from the site under audit and reach the rebuilt pages, so none may contain markup or a sentence. */
const settingPatterns = [
  ["repository", webAddress],
  ["branch", /^[\p{L}\p{N}_./+@-]+$/u],
  ["address", webAddress],
  ["basePath", /^\/[\p{L}\p{N}_.~%/+@-]*$/u],
] as const;

const buildItYourself = "Build the site yourself, and pass its directory with --against.";

/**
 * Builds this checkout with the settings of the site at `location`, and returns the directory of the result. The site
 * chooses no code: the commit and Node are the reviewer's.
 */
export async function rebuildSite(location: string): Promise<string> {
  const directory = inRoot(rebuildDirectory);
  const copy = await placeOf(location);
  if (isInside(copy.address, directory)) {
    throw new CannotRunError(`${location}: --rebuild replaces this directory. Move it elsewhere.`);
  }
  const { commit, settings } = await readExecution(location, () => copy.read("execution.json"));
  if (settings === undefined) {
    throw new CannotRunError(
      `${location}: execution.json has no settings, because the site predates 0.7.0. ${buildItYourself}`,
    );
  }
  const env = getRebuildEnvironment(settings, process.env);
  printError(`Rebuilding into ${rebuildDirectory}/ with the settings that the site states:`);
  for (const [name] of settingPatterns) printError(`  ${name}: ${settings[name] ?? "not set"}`);
  // The build takes minutes, so the reviewer learns now what could make its files differ.
  if (commit !== null && commit.sha !== getCommit(inRoot())?.sha)
    printError(`warning: the site names the commit ${JSON.stringify(commit.sha)}. Check it out.`);
  if (settings.node !== process.versions.node)
    printError(`warning: the site names Node ${JSON.stringify(settings.node)}. Use that version.`);
  const args = [inRoot("scripts", "build.ts"), "--all", "--out", rebuildDirectory];
  // Standard output is reserved for the report.
  const build = spawn(process.execPath, args, { cwd: inRoot(), env, stdio: ["ignore", 2, 2] });
  const [exitCode] = await once(build, "close");
  if (exitCode !== 0) {
    throw new CannotRunError(
      "This checkout did not build, so the site was not compared. Fix the error above, and try again.",
    );
  }
  return directory;
}

/** Replaces the reviewer's settings with the publisher's. Throws `CannotRunError` if one is malformed. */
export function getRebuildEnvironment(
  settings: BuildSettings,
  environment: NodeJS.ProcessEnv,
): NodeJS.ProcessEnv {
  for (const [name, pattern] of settingPatterns) {
    const value = settings[name];
    if (value === null || pattern.test(value)) continue;
    throw new CannotRunError(
      `execution.json: settings.${name} has unexpected characters: ${JSON.stringify(value)}. ${buildItYourself}`,
    );
  }
  const { repository, branch, address, basePath } = settings;
  return {
    ...environment,
    RECEIPTS_SITE: address ?? undefined,
    RECEIPTS_BASE: basePath ?? undefined,
    RECEIPTS_REPOSITORY: repository ?? undefined,
    GITHUB_REPOSITORY: undefined,
    GITHUB_REF: branch === null ? undefined : `refs/heads/${branch}`,
    // A run that this machine cannot execute makes the audit incomplete, and must not stop the build.
    RECEIPTS_DEPLOY: undefined,
  };
}

async function readExecution(location: string, read: () => Promise<Uint8Array | undefined>) {
  try {
    const bytes = await read();
    if (bytes === undefined) throw new Error("it does not exist");
    return decodeExecution(new TextDecoder().decode(bytes));
  } catch (error) {
    throw new CannotRunError(
      `${location}: could not read execution.json: ${getErrorMessage(error)}. Pass the top of a published site.`,
    );
  }
}

function isInside(location: string, directory: string): boolean {
  if (!existsSync(location) || !existsSync(directory)) return false;
  return `${realpathSync(location)}${path.sep}`.startsWith(`${realpathSync(directory)}${path.sep}`);
}
