import path from "node:path";
import { pathToFileURL } from "node:url";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { joinWithAnd } from "@receipts/formats/text/join-with-and.ts";
import { quoteArgument } from "@receipts/formats/text/quote-argument.ts";
import {
  formatAuditInstallCommands,
  getArchiveName,
  listNamedTools,
} from "../presentation/tool-archives.ts";
import { getInstalledVersion } from "../runs/programs/tools.ts";
import type { PublishedCopy } from "./standalone/index.ts";
import { sumsName } from "./standalone/names.ts";

/** Explains why a run was skipped, and how to install its tools. Undefined if the copy has no archive for the run. */
export async function describePublishedTools(
  copy: PublishedCopy,
  run: Run,
): Promise<string | undefined> {
  const named = listNamedTools(run);
  if (named.length === 0) return undefined;
  const sums = new TextDecoder()
    .decode(await copy.read(sumsName).catch(() => undefined))
    .split(/\s+/);
  const tools = named.filter((name) => sums.includes(getArchiveName(name)));
  if (tools.length === 0) return undefined;
  const files = tools.map(getArchiveName);
  const commands = formatAuditInstallCommands(files, (file) => quoteArgument(getUrl(copy, file)));
  const names = joinWithAnd(tools);
  const cause = tools.every((name) => getInstalledVersion(name) !== undefined)
    ? `it did not give the published result with this machine's ${names}. It may need other libraries, or the published`
    : `it needs ${names}, which the site publishes as`;
  return `${cause} ${joinWithAnd(files)}. Run \`${commands.join(" && ")}\`, and audit again`;
}

function getUrl({ address, site }: PublishedCopy, file: string): string {
  const name = path.posix.join(site?.path ?? "", file);
  return /^https?:/i.test(address)
    ? `${address.replace(/\/$/, "")}/${name}`
    : pathToFileURL(path.resolve(address, name)).href;
}
