import { existsSync } from "node:fs";
import { toPortablePath } from "../../common/portable-path.ts";

/** The parts of a command or a request that the report shows. */
export type ApplicationCall = { readonly name: string } & (
  | { readonly command: string }
  | { readonly method: string; readonly path: string; readonly body: string }
);

/**
 * Formats an application's call for the report, as the user wrote it. Headers are left out, and references such as
 * `{{TOKEN}}` are not filled in, because they often hold credentials.
 */
export function formatCall(call: ApplicationCall): string {
  if ("command" in call) return `$ ${call.command.replace(pathPattern, shortenPath)}`;
  return `${call.method} ${call.path} ${call.body}`.trimEnd();
}

const pathPattern = /(?<![^\s'"=<>])\/(?!dev\/)[^\s'";|&<>]+/g;

/** Shortens a word that starts with a slash, unless it is no file and may be the path of a URL. */
function shortenPath(word: string): string {
  const [, top = ""] = word.split("/");
  return existsSync(`/${top}`) ? toPortablePath(word) : word;
}
