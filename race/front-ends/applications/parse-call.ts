import { METHODS } from "node:http";
import { RaceProblem } from "../../common/problem.ts";

/** HTTP headers as pairs of a lowercase name and a value. A later header replaces an earlier one with the same name. */
export type HeaderList = readonly (readonly [name: string, value: string])[];

export type RequestSettings = {
  readonly name: string;
  readonly method: string;
  readonly path: string;
  readonly headers: HeaderList;
  readonly body: string;
  /** The exact body and the status of a request that a scan has saved. */
  readonly recorded?: { readonly bytes: Buffer; readonly status: number };
};

export type CommandSettings = {
  readonly name: string;
  readonly command: string;
  /** Headers for the requests that the command sends to its copy of the application. */
  readonly headers?: HeaderList;
};

export type CallSettings = RequestSettings | CommandSettings;

/** Parses `$ command`, or `METHOD /path` with an optional body after it. */
export function parseCall(name: string, text: string, headers: HeaderList): CallSettings {
  const command = /^\s*\$\s+(\S.*)$/s.exec(text)?.[1];
  if (command !== undefined) return { name, command, ...(headers.length > 0 && { headers }) };
  const [, rawMethod = "", path = "", body = ""] = /^\s*(\S+)\s+(\S+)\s*(.*)$/s.exec(text) ?? [];
  const method = rawMethod.toUpperCase();
  if (!METHODS.includes(method)) {
    throw new RaceProblem(
      `"${text}" is neither a request, such as "POST /buy", nor a command, such as "$ ./buy".`,
    );
  }
  if (!path.startsWith("/")) {
    throw new RaceProblem(
      `"${path}" must be a path that starts with /. Requests go only to the servers that yichus starts.`,
    );
  }
  return { name, method, path: path.replace(/[^!-~]+/g, percentEncode), headers, body };
}

/** Parses `Name: value`. */
export function parseHeader(line: string): HeaderList[number] {
  const [, name, value = ""] =
    /^\s*([\w!#$%&'*+.^`|~-]+)\s*:[ \t]*([\t -~\x80-\xff]*)$/.exec(line) ?? [];
  if (name === undefined)
    throw new RaceProblem(
      'a header must have the form "Name: value", on one line of Latin-1 text.',
    );
  return [name.toLowerCase(), value.trim()];
}

/** Percent-encodes every byte of a text. Unlike `encodeURI`, it does not throw on a lone surrogate. */
function percentEncode(text: string): string {
  return Buffer.from(text).toString("hex").toUpperCase().replace(/../g, "%$&");
}
