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
import { findProgram } from "../runs/programs/program.ts";
import type { PublishedCopy } from "./standalone/index.ts";
import { sumsName } from "./standalone/names.ts";

/** The tools of a run that a copy has archives of. `reason` explains why it was not reproduced, and how to install them. */
type PublishedTools = { readonly areInstalled: boolean; readonly reason: string };

/** Describes the published tools of a run. Undefined if the copy has no archive for the run. */
export async function describePublishedTools(
  copy: PublishedCopy,
  run: Run,
): Promise<PublishedTools | undefined> {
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
  const areInstalled = tools.every((name) => findProgram(name) !== undefined);
  const cause = areInstalled
    ? `it did not give the published result with this machine's ${names}. It may need other libraries, or the published`
    : `it needs ${names}, which the site publishes as`;
  const reason = `${cause} ${joinWithAnd(files)}. Run \`${commands.join(" && ")}\`, and audit again`;
  return { areInstalled, reason };
}

function getUrl({ address, site }: PublishedCopy, file: string): string {
  const name = path.posix.join(site?.path ?? "", file);
  return /^https?:/i.test(address)
    ? `${address.replace(/\/$/, "")}/${name}`
    : pathToFileURL(path.resolve(address, name)).href;
}
