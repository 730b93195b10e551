const totalLabelPattern =
  /^\s*(?:(?:grand |sub-?)?totals?|sum|summe|gesamt(?:summe)?|totale|totaal|suma|somme|合計|総計|小計|总计|合计|итого)\s*:?\s*$/iu;

/** Returns whether a cell is the label that spreadsheets and reports give to a row of sums. */
export function isTotalLabel(cell: string): boolean {
  return totalLabelPattern.test(cell);
}
