import { diffArrays } from "diff";
import type { PublishedCopy } from "../standalone/copy.ts";

/** A message counts further passages. */
const passagesMax = 10;
/** With more changed words, only the first difference is shown. */
const changedWordsMax = 1000;
/** A longer passage is cut. */
const passageLengthMax = 160;
/** Changes with no more characters between them are one passage, such as the parts of a time. */
const gapLengthMax = 5;
const contextLength = 30;

/** Returns the differing text of two versions of a file, as the end of a sentence. Empty for a binary file. */
export async function describeChange(
  name: string,
  published: PublishedCopy,
  rebuilt: PublishedCopy,
): Promise<string> {
  const [theirs, ours] = [await readText(published, name), await readText(rebuilt, name)];
  if (theirs === undefined || ours === undefined || theirs === ours) return "";
  const passages = listChangedPassages(theirs, ours);
  if (passages === undefined)
    return `: ${formatFirstDifference(theirs, ours)}; and too many further differences to count`;
  const more = passages.length - passagesMax;
  return `: ${[...passages.slice(0, passagesMax), ...(more > 0 ? [`and ${more} more`] : [])].join("; ")}`;
}

async function readText(copy: PublishedCopy, name: string): Promise<string | undefined> {
  try {
    const bytes = await copy.read(name);
    return bytes && new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

/** Compares two files word by word, markup included, so that every difference is in a passage. */
function listChangedPassages(theirs: string, ours: string): string[] | undefined {
  const [published = [], rebuilt = []] = [theirs, ours].map(
    (text) => text.match(/[\p{Lu}\p{Ll}\p{N}]+|./gsu) ?? [],
  );
  const changes = diffArrays(rebuilt, published, { maxEditLength: changedWordsMax });
  if (changes === undefined) return undefined;
  const passages: string[] = [];
  let [before, added, removed] = ["", "", ""];
  for (const [at, change] of [...changes, undefined].entries()) {
    const text = change?.value.join("") ?? "";
    const isInside =
      text.length <= gapLengthMax && added + removed !== "" && at < changes.length - 1;
    if (change?.added || change?.removed || isInside) {
      if (!change?.removed) added += text;
      if (!change?.added) removed += text;
      continue;
    }
    const after = text.slice(0, contextLength);
    if (added !== removed)
      passages.push(formatPair(before + added + after, before + removed + after));
    [before, added, removed] = [text.slice(-contextLength), "", ""];
  }
  return passages;
}

function formatFirstDifference(theirs: string, ours: string): string {
  let at = 0;
  while (at < theirs.length && theirs[at] === ours[at]) at += 1;
  const cut = (text: string) => text.slice(Math.max(0, at - contextLength), at + contextLength);
  return formatPair(cut(theirs), cut(ours));
}

function formatPair(theirs: string, ours: string): string {
  const quote = (text: string) =>
    JSON.stringify(text.slice(0, passageLengthMax)) +
    (text.length > passageLengthMax
      ? ` and ${text.length - passageLengthMax} more characters`
      : "");
  return `published ${quote(theirs)}, rebuilt ${quote(ours)}`;
}
