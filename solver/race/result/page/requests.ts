import { existsSync } from "node:fs";
import { toPortablePath } from "../../common/portable-path.ts";
import type { CallSettings } from "../../front-ends/applications/parse-call.ts";

/**
 * Formats an application's call for the report, as the user wrote it. Headers are left out, and references such as
 * `{{TOKEN}}` are not filled in, because they often hold credentials.
 */
export function formatCall(call: CallSettings): string {
  if ("command" in call) return `$ ${call.command.replace(pathPattern, shortenPath)}`;
  return `${call.method} ${call.path} ${call.body}`.trimEnd();
}

const pathPattern = /(?<![^\s'"=<>])\/(?!dev\/)[^\s'";|&<>]+/g;

/** Shortens a word that starts with a slash, unless it is no file and may be the path of a URL. */
function shortenPath(word: string): string {
  const [, top = ""] = word.split("/");
  return existsSync(`/${top}`) ? toPortablePath(word) : word;
}
