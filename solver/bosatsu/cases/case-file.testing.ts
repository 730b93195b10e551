import type { Source } from "../tree/source.ts";

/**
 * A case is a text file with sources, a `==> kind` line, and the expected output. A `--- path` line starts another
 * source, as does each `package` line after the first. The first source is named after the case.
 */
export type CaseFile = {
  readonly sources: readonly Source[];
  readonly kind: string;
  readonly expected: string;
};

export function readCase(name: string, text: string): CaseFile {
  const marker = /^==> ?(.*)\n?/m.exec(text);
  if (marker === null) throw new Error(`${name} has no line ==>`);
  const [line, head = ""] = marker;
  const [kind = "", ...rest] = head.split(" ");
  const textAfterMarker = text.slice(marker.index + line.length);
  const expected = kind === "value" ? `${rest.join(" ")}\n${textAfterMarker}` : textAfterMarker;
  return {
    sources: parseSources(name, text.slice(0, marker.index)),
    kind,
    expected: expected.trim(),
  };
}

/** Returns the case text with its outcome replaced. */
export function rewriteCase(text: string, kind: string, expected: string): string {
  const marker = text.search(/^==>/m);
  if (marker === -1) throw new Error("a case without a line ==>");
  const separator = kind === "value" ? " " : "\n";
  const textAfterMarker = expected === "" ? "\n" : `${separator}${expected}\n`;
  return `${text.slice(0, marker)}==> ${kind}${textAfterMarker}`;
}

function parseSources(name: string, text: string): readonly Source[] {
  const parts = text.split(/^--- (.*)\n/m);
  const named: Source[] = [{ path: `${name}.bosatsu`, text: parts[0] ?? "" }];
  for (let index = 1; index < parts.length; index += 2) {
    named.push({ path: parts[index] ?? "", text: parts[index + 1] ?? "" });
  }
  return named.filter((source) => source.text.trim() !== "").flatMap(splitByPackage);
}

/** Splits a source with several packages into `a.bosatsu`, `a-2.bosatsu`, and so on. */
function splitByPackage({ path, text }: Source): readonly Source[] {
  const starts = [...text.matchAll(/^package /gm)].map(({ index }) => index).slice(1);
  const bounds = [0, ...starts, text.length];
  return bounds.slice(0, -1).map((start, index) => ({
    path: index === 0 ? path : path.replace(/\.bosatsu$/, `-${index + 1}.bosatsu`),
    text: text.slice(start, bounds[index + 1]),
  }));
}
