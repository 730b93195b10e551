/** Finds a value such as 3.10 beside 3.9, whose last zero is not padding. */
export function findUnpaddedZero(cells: readonly string[]): string | undefined {
  const hasShort = cells.some((cell) => /^\d+\.\d$/.test(cell));
  return hasShort ? cells.find((cell) => /^\d+\.[1-9]\d*0$/.test(cell)) : undefined;
}

/** Guesses whether a column has versions: by its name, by 3.10 beside 3.9, or by 3.10 beside 3.11 in the first column. */
export function mayHaveVersions(name: string, cells: readonly string[], isFirst: boolean): boolean {
  if (/(?:^|[^a-z])(?:version|release)$|バージョン$/i.test(name.trim())) return true;
  if (findUnpaddedZero(cells) !== undefined) return true;
  const values = new Set(isFirst ? cells : []);
  return [...values].some(
    (cell) => /^[1-9]\d*\.[1-9]0$/.test(cell) && values.has(cell.replace(/0$/, "1")),
  );
}
