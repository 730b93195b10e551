// A result in a Markdown file is placed between two comments, which no reader sees:
//
//     Both cities have <!-- receipts cities/sum sum.json /people -->1818353<!-- /receipts --> people.

/** The start of any comment whose first word is "receipts". */
export const markerStart = /<!-+\s*(?:\/\s*)?receipts(?=\s|-+>|$)/gi;

/** The output that an opening comment names. Without a pointer, the whole file is shown. */
export type MarkerTarget = {
  readonly id: string;
  readonly file: string;
  readonly pointer: string | undefined;
};

/**
 * `malformed` names a run and a file, so it was meant as a marker. `prose` and `prose end`, such as `<!-- Receipts -->`
 * and `<!-- /Receipts -->`, are ordinary comments unless they pair with half of a marker.
 */
export type MarkerComment =
  | { readonly kind: "open"; readonly length: number; readonly target: MarkerTarget }
  | { readonly kind: "close"; readonly length: number }
  | { readonly kind: "prose"; readonly isBare: boolean }
  | { readonly kind: "malformed" | "prose end" };

/** Reads the comment at an offset where `markerStart` matched. File names and pointers may contain spaces. */
export function parseMarkerComment(text: string, start: number): MarkerComment {
  const end = text.indexOf("-->", start);
  const body = text.slice(start + "<!--".length, end === -1 ? undefined : end).trim();
  if (end !== -1 && text.startsWith("<!--", start) && !body.includes("<!--")) {
    const length = end + "-->".length - start;
    if (body === "/receipts") return { kind: "close", length };
    const [, id, file, pointer] =
      /^receipts\s+(\S+)\s+([^\s/].*?)(?:(?<!\s)\s+(\/.*))?$/.exec(body) ?? [];
    if (id?.includes("/") && file !== undefined) {
      return { kind: "open", length, target: { id, file, pointer } };
    }
  }
  if (/^-*\s*\//.test(body)) return { kind: "prose end" };
  if (/^-*\s*receipts\s+[^\s/]+\/\S+\s+\S+\.\w/i.test(body)) return { kind: "malformed" };
  return { kind: "prose", isBare: body.toLowerCase() === "receipts" };
}

/** Returns whether a text has a marker or half of one. Without a Markdown parser, examples in code count too. */
export function hasMarkerComment(text: string): boolean {
  return [...text.matchAll(markerStart)].some(
    ({ index }) => !parseMarkerComment(text, index).kind.startsWith("prose"),
  );
}

/** Returns whether markers are filled in a file of this name. Quarto and R Markdown files count. */
export function isMarkdownName(name: string): boolean {
  return /\.(?:[qr]?md|markdown)$/i.test(name);
}
