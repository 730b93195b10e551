import { createHash } from "node:crypto";
import { createReadStream, statSync } from "node:fs";
import { describeFsError } from "@receipts/disk/fs-error.ts";
import { encodeDigest, isDigestLine, lineLengthMax } from "./format.ts";
import { BackupError, createDamageError } from "./problem.ts";

/** Consecutive lines of a file. `firstNumber` counts from 1. */
export type LineBatch = { readonly firstNumber: number; readonly lines: readonly string[] };

/** The bytes in one read, and so roughly in one `insert`. */
const CHUNK_SIZE = 256 * 1024;

/** Yields the lines before the digest. After the last of them, throws unless the digest matches. */
export async function* readBackupLines(file: string): AsyncGenerator<LineBatch> {
  const hash = createHash("sha256");
  let digestLine: string | undefined;
  for await (const { firstNumber, lines } of readLines(file)) {
    const end = digestLine === undefined ? lines.findIndex(isDigestLine) : 0;
    const content = end === -1 ? lines : lines.slice(0, end);
    for (const [index, line] of lines.slice(content.length).entries()) {
      if (digestLine !== undefined) assertBlank(`${file}:${firstNumber + end + index}`, line);
      digestLine ??= line;
    }
    if (content.length === 0) continue;
    hash.update(`${content.join("\n")}\n`);
    yield { firstNumber, lines: content };
  }
  if (digestLine?.includes("}") !== true)
    throw createDamageError(file, "the backup is truncated: it does not end with a digest");
  if (digestLine !== encodeDigest(hash.digest("hex")))
    throw createDamageError(file, "the backup was edited or damaged: its digest does not match");
}

function assertBlank(place: string, line: string): void {
  if (line.trim() !== "")
    throw createDamageError(place, "there is text after the end of the backup");
}

/** Splits a file into lines. Drops a byte order mark, and the CR of a CRLF, which a copy may have gained. */
async function* readLines(file: string): AsyncGenerator<LineBatch> {
  const decoder = new TextDecoder();
  let firstNumber = 1;
  let unfinished = "";
  for await (const chunk of readChunks(file)) {
    const [first = "", ...others] = decoder.decode(chunk, { stream: true }).split("\n");
    unfinished += first;
    // The extra character is a CR.
    if (unfinished.length > lineLengthMax + 1)
      throw createDamageError(
        `${file}:${firstNumber}`,
        `the line has more than ${lineLengthMax} characters`,
      );
    const lines = [unfinished, ...others];
    unfinished = lines.pop() ?? "";
    yield { firstNumber, lines: lines.map(dropCarriageReturn) };
    firstNumber += lines.length;
  }
  unfinished += decoder.decode();
  if (unfinished !== "") yield { firstNumber, lines: [dropCarriageReturn(unfinished)] };
}

function dropCarriageReturn(line: string): string {
  return line.endsWith("\r") ? line.slice(0, -1) : line;
}

async function* readChunks(file: string): AsyncGenerator<Uint8Array> {
  let reason = "it is not a regular file";
  try {
    // A restore reads the file twice, which a pipe does not allow.
    if (statSync(file).isFile())
      return yield* createReadStream(file, { highWaterMark: CHUNK_SIZE });
  } catch (error) {
    reason = describeFsError(error);
  }
  throw new BackupError(
    "cannot_read",
    file,
    `cannot be read: ${reason}. Pass the path of a backup file, or pipe it to \`evenly restore -\``,
  );
}
