/** A figure, its label, the text and emphasis after that, and whether a block ends there. */
const labelledFigure =
  /(<a class="receipts-figure"(?:[^>"]|"[^"]*")*>[^<]*<\/a>)(<small class="receipts-recorded"[^>]*>[^<]*<\/small>)((?:[^<]+|<\/(?:strong|em|b|i)>|<(?:su[bp]|abbr|em|code)\b[^>]*>[^<]*<\/\w+>)*)(?=(<\/|$)|)/g;

/** Matches punctuation that ends a clause, in its group. Tags and character references match so that they are skipped. */
const clauseEnd = /<[^>]*>|&#?\w+;|([.,;:!?](?=[\s<]|$)|\s\(|[)。、，（）—])/g;

/**
 * Moves the label of each recorded figure to the end of its clause, because a unit may follow the number. A component
 * cannot do this, as it does not see the text after it. A label never passes another figure, which it would seem to describe.
 */
export function moveRecordedLabels(html: string): string {
  return html.replaceAll(labelledFigure, (_, ...[figure, label, text = "", blockEnd]: string[]) => {
    const firstWord =
      /^(?:<[^>]*>|\s)*(?:<(?!\/)[^>]*>[^<]*|<[^>]*>|[^\s<])*/.exec(text)?.[0] ?? "";
    const end =
      [...text.matchAll(clauseEnd)].find(([, sign]) => sign !== undefined)?.index ??
      (blockEnd === undefined ? firstWord : text).trimEnd().length;
    return figure + text.slice(0, end) + label + text.slice(end);
  });
}
