import { sha256 } from "../bytes.ts";
import { getContentDigest, getFirstBytes, type InputContent } from "../runs/inputs/content.ts";
import { isTextFile, readSample } from "./file-text.ts";
import { listContents } from "./packed-files.ts";
import { findSharedCells } from "./withheld-cells.ts";
import { findCredentials } from "./withheld-credentials.ts";
import { findCopiedRows } from "./withheld-rows.ts";
import { createTextFinder, type TextMatch } from "./withheld-text.ts";

/** The files that a run depends on, by name. */
export type SearchedFiles = Readonly<
  Record<"withheld" | "published", ReadonlyMap<string, InputContent>>
>;

/** A larger output is searched in parts from all over it. */
const outputBytesMax = 4_194_304;

/** The bytes of all withheld files, and of each output, that are searched for passages and for neighboring values. */
const sampleBytesMax = 262_144;

/** A shorter output can equal a withheld file by chance. */
const equalBytesMin = 20;

/** A shorter output has too few words for any other match. */
const searchedBytesMin = 60;

/** Returns, for each output, the withheld file that it repeats. Content that is also in a public file is no evidence. */
export function findCopies(
  outputs: readonly Buffer[],
  files: SearchedFiles,
): readonly (TextMatch | undefined)[] {
  const equal = outputs.map((bytes) => findEqualFile(bytes, files));
  const texts = outputs.map((bytes, at) =>
    equal[at] !== undefined || bytes.length < searchedBytesMin
      ? []
      : listContents(["", bytes]).contents.filter(isTextFile),
  );
  const samples = texts.map((parts) => parts.map((text) => readSample(text, outputBytesMax)));
  const copied = findCopiedRows(samples, readTexts(files.withheld), readTexts(files.published));
  const findWords = createWordSearch(files);
  const matches = texts.map((parts, at) => {
    const name = equal[at] ?? copied[at];
    return name === undefined ? findWords(parts) : { name, isCertain: true };
  });
  const shared = findSharedCells(
    samples.map((parts, at) => (matches[at] ? [] : parts)),
    readTexts(files.withheld),
    readTexts(files.published),
  );
  const credentials = findCredentials(outputs, files.withheld);
  return shared.map((name, at) => {
    const match = name === undefined ? matches[at] : { name, isCertain: false };
    return match?.isCertain ? match : (credentials[at] ?? match);
  });
}

/** Returns the words that go between the name of an output and that of the withheld file. */
export function describeMatch({ isCertain, variable }: TextMatch): string {
  if (variable !== undefined) return `contains the value of ${variable} from`;
  return `${isCertain ? "repeats" : "may repeat"} rows of`;
}

function findEqualFile(bytes: Buffer, { withheld, published }: SearchedFiles): string | undefined {
  const find = (files: SearchedFiles["withheld"]) =>
    [...files].find(
      ([, it]) => it.length === bytes.length && getContentDigest(it) === sha256(bytes),
    )?.[0];
  return bytes.length < equalBytesMin || find(published) ? undefined : find(withheld);
}

/** Yields the text files, and those that are packed into the others. */
function* readTexts(files: SearchedFiles["withheld"]) {
  for (const [name, content] of files) {
    const contents = isTextFile(content)
      ? [content]
      : listContents([name, getFirstBytes(content)]).contents.filter(isTextFile);
    for (const text of contents) yield [name, text] as const;
  }
}

function createWordSearch({ withheld, published }: SearchedFiles) {
  let samples: ReadonlyMap<string, Buffer> | undefined;
  const finders: ReturnType<typeof createTextFinder>[] = [];
  const search = (parts: readonly Buffer[], skipsPublic: boolean) => {
    samples ??= readSamples(withheld, sampleBytesMax / withheld.size);
    const known = samples;
    const readPublic = () =>
      skipsPublic ? [...readSamples(published, outputBytesMax).values()] : [];
    const find = finders[Number(skipsPublic)] ?? createTextFinder(known, readPublic(), "output");
    finders[Number(skipsPublic)] = find;
    const matches = parts.flatMap((it) => find(readSample(it, sampleBytesMax).toString()) ?? []);
    return matches.find(({ isCertain }) => isCertain) ?? matches[0];
  };
  // The public files can be large, so they are read only for a suspect.
  return (parts: readonly Buffer[]) =>
    parts.length === 0 ? undefined : search(parts, false) && search(parts, true);
}

function readSamples(files: SearchedFiles["withheld"], bytesMax: number) {
  const samples = new Map<string, Buffer>();
  for (const [name, text] of readTexts(files)) {
    const earlier = samples.get(name) ?? Buffer.of();
    if (earlier.length <= bytesMax)
      samples.set(name, Buffer.concat([earlier, readSample(text, bytesMax), Buffer.from("\n")]));
  }
  return samples;
}
