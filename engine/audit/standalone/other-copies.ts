import { executionName, manifestName, siteLinkName } from "./names.ts";

/** A published copy inside the site, such as an archived version. Its pages are in `top`, and its manifest in `copy`. */
export type OtherCopy = { top: string; copy: string };

/** Returns the other copies among the files of a site, innermost first. */
export function listOtherCopies(names: readonly string[]): OtherCopy[] {
  const listDirectoriesWith = (file: string) =>
    names
      .filter((name) => name.endsWith(`/${file}`) && name !== `/${file}`)
      .map((name) => name.slice(0, -file.length))
      .sort((left, right) => left.length - right.length);
  const copies = listDirectoriesWith(manifestName).filter((copy) =>
    names.includes(copy + executionName),
  );
  return [...copies, ...listDirectoriesWith(siteLinkName)]
    .flatMap((top) => {
      const copy = copies.find((directory) => directory.startsWith(top));
      return copy === undefined ? [] : { top, copy };
    })
    .sort((left, right) => right.top.length - left.top.length);
}

/** Returns the directory of the manifest that a file belongs to, or "" for the site's own. */
export function findCopyOf(name: string, others: readonly OtherCopy[]): string {
  return others.find(({ top }) => name.startsWith(top))?.copy ?? "";
}

/** Returns whether a file is among the inputs and outputs of another copy. */
export function isRunFileOf(name: string, others: readonly OtherCopy[]): boolean {
  return others.some(
    ({ copy }) => name.startsWith(`${copy}artifacts/`) || name.startsWith(`${copy}sources/`),
  );
}
