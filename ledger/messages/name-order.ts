/**
 * Orders names by code point, as text lists them. The default order of strings compares UTF-16 code units, which puts
 * an emoji before a full-width letter.
 */
export function compareNames(one: string, other: string): number {
  let index = 0;
  while (index < one.length && one[index] === other[index]) index += 1;
  return (one.codePointAt(index) ?? -1) - (other.codePointAt(index) ?? -1);
}
