import { isStreamName } from "./result-text.ts";

// Finds the files of a run that a name in a page can mean. Components, markers and the audit share these rules.

type Named = { readonly name: string };

export type NamedFiles = {
  readonly directory: string;
  readonly materials: readonly Named[];
  readonly products: readonly Named[];
};

/** Returns the inputs that a name can mean: a path from the run's directory or from the project root, or the end of one. */
export function findNamedInputs<Input extends Named>(
  { directory, materials }: { readonly directory: string; readonly materials: readonly Input[] },
  file: string,
): readonly Input[] {
  const path = file.replace(/^\.\//, "");
  const candidates = [
    materials.filter(({ name }) => name === `${directory}/${path}`),
    materials.filter(({ name }) => name === path),
    materials.filter(({ name }) => name.endsWith(`/${path}`)),
  ];
  return candidates.find((inputs) => inputs.length > 0) ?? [];
}

/** Returns the output with exactly this name, or else those whose path in the project ends with it. */
export function findNamedOutputs<Output extends Named>(
  { directory, products }: { readonly directory: string; readonly products: readonly Output[] },
  file: string,
): readonly Output[] {
  const exact = products.filter(({ name }) => name === file);
  if (exact.length > 0) return exact;
  return products.filter(({ name }) => normalize(`${directory}/${name}`).endsWith(normalize(file)));
}

/** Returns `stdout.txt` for `stdout` or `stdout.txt`, and likewise for standard error. */
export function findNamedStream(file: string): string | undefined {
  return [file, `${file}.txt`].find(isStreamName);
}

/**
 * Returns the full name of the output or stream that a marker abbreviates, such as `out/sum.json` for `sum.json`.
 * Any other name is returned as it is. That includes one that fits an input, which it has meant since 0.7.0.
 */
export function expandMarkerFile(run: NamedFiles, file: string): string {
  if (isStreamName(file) || findNamedInputs(run, file).length > 0) return file;
  const [output, ...others] = findNamedOutputs(run, file);
  return others.length > 0 ? file : (output?.name ?? findNamedStream(file) ?? file);
}

/** Turns `./a/../b` into `/b`. The audit also runs in browsers, which lack `node:path`. */
function normalize(path: string): string {
  const segments: string[] = [];
  for (const segment of path.split("/")) {
    if (segment === ".." && (segments.at(-1) ?? "..") !== "..") segments.pop();
    else if (segment !== "" && segment !== ".") segments.push(segment);
  }
  return `/${segments.join("/")}`;
}
