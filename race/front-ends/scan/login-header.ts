// The header that names the user of a test's forced login to the scanned server; see `adapters/forced-login.ts`.

import type { HeaderList } from "../applications/parse-call.ts";

const loginHeader = "x-yichus-auth";

export function hasLoginHeader(headers: HeaderList = []): boolean {
  return headers.some(([name]) => name === loginHeader);
}

export function addLoginSecret(headers: HeaderList, secret: string): HeaderList {
  return replaceLogin(headers, (login) => `${login}&secret=${secret}`);
}

/** Removes the secret for a saved finding, which gets a new one whenever it is raced. */
export function removeLoginSecret(headers: HeaderList): HeaderList {
  return replaceLogin(headers, (login) => login.replace(/&secret=\w+$/, ""));
}

function replaceLogin(headers: HeaderList, replace: (login: string) => string): HeaderList {
  return headers.map(([name, value]) => [name, name === loginHeader ? replace(value) : value]);
}
