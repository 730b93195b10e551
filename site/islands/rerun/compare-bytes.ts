import {
  findJsonDifferences,
  type JsonDifference,
} from "@receipts/formats/json/json-difference.ts";
import { tryParseJson } from "@receipts/formats/json/try-parse-json.ts";
import { sha256Hex } from "@receipts/formats/text/digest.ts";

/**
 * The comparison of one output file of a rerun with the published file. The verdict is "good" if they are identical
 * and "bad" if they differ.
 */
export type FileComparison =
  | {
      readonly verdict: "good";
      readonly name: string;
      readonly bytes: number;
      readonly sha256: string;
    }
  | {
      readonly verdict: "bad";
      readonly name: string;
      /** The zero-based offset of the first differing byte. */
      readonly offset: number;
      /** The first differing value, if both files are JSON. */
      readonly difference: JsonDifference | undefined;
      /** The digests of the published file (`deployed`) and of the file that the rerun wrote in this browser (`here`). */
      readonly deployed: string;
      readonly here: string;
      /** Both files, for the reader to download. */
      readonly files: Readonly<Record<"deployed" | "here", Uint8Array<ArrayBuffer>>>;
    };

/** Compares a deployed file with the rerun's output, byte by byte. */
export async function compareBytes(
  name: string,
  deployed: Uint8Array<ArrayBuffer>,
  actual: Uint8Array<ArrayBuffer>,
): Promise<FileComparison> {
  const offset = findFirstDifference(deployed, actual);
  if (offset === undefined) {
    return { verdict: "good", name, bytes: actual.length, sha256: await sha256Hex(actual) };
  }
  return {
    verdict: "bad",
    name,
    offset,
    difference: findJsonDifference(deployed, actual),
    deployed: await sha256Hex(deployed),
    here: await sha256Hex(actual),
    files: { deployed, here: actual },
  };
}

function findFirstDifference(left: Uint8Array, right: Uint8Array): number | undefined {
  const commonLength = Math.min(left.length, right.length);
  for (let offset = 0; offset < commonLength; offset += 1) {
    if (left[offset] !== right[offset]) return offset;
  }
  return left.length === right.length ? undefined : commonLength;
}

function findJsonDifference(left: Uint8Array, right: Uint8Array): JsonDifference | undefined {
  const [before, after] = [left, right].map((bytes) =>
    tryParseJson(new TextDecoder().decode(bytes)),
  );
  return before === undefined || after === undefined
    ? undefined
    : findJsonDifferences(before, after)[0];
}
