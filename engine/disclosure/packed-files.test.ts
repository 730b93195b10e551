import { gzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { decodedBytesMax, listContents } from "./packed-files.ts";

/** Returns a gzip file with more content than the limit. Repeating one member avoids compressing all of it. */
function createLargeGzip(): Buffer {
  const memberBytes = 2 ** 20;
  const member = gzipSync(Buffer.alloc(memberBytes));
  return Buffer.concat(Array.from({ length: decodedBytesMax / memberBytes + 1 }, () => member));
}

test.for([
  ["large.gz", createLargeGzip],
  ["large.txt", () => Buffer.alloc(decodedBytesMax + 1, " ")],
] as const)(
  "listContents reports %s, whose content exceeds the limit, as too large",
  ([name, getContent]) => {
    expect([...listContents([name, getContent()]).skipped]).toEqual(["too large"]);
  },
);
