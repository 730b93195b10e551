const attributes = `(?:[^>"]|"[^"]*")*`;

/** Matches a figure with its label, a comment, an element without visible prose, a tag, or a word. */
const token = new RegExp(
  [
    `(?<figure><a class="receipts-figure"${attributes}>[^<]*</a>)(?<label><small class="receipts-recorded"[^>]*>[^<]*</small>)`,
    "<!--.*?-->",
    String.raw`<(?<raw>script|style|textarea|template|svg)[\s>].*?</\k<raw>>`,
    `</?[a-z]${attributes}>`,
    String.raw`[^<\s]+`,
  ].join("|"),
  "gs",
);

const blockTag =
  /^<\/?(?:p|div|h[1-6r]|li|[dou]l|d[dt]|t[dhr]|table|pre|blockquote|figure|(?:fig)?caption|summary|details|dialog|section|article|aside|header|footer|nav|main|body)[\s/>]/;

/** A start tag or an opening marker, which may belong to the next block. */
const opening = /^<(?!\/|!--\s*\/receipts)/;

/**
 * Moves the labels of recorded figures to the end of their paragraph, cell or other block, and shows each once. No
 * earlier place is certain to follow the unit, as in "3 ± 1 sq. ft". A component does not see the text after it.
 */
export function moveRecordedLabels(html: string): string {
  if (!html.includes('</a><small class="receipts-recorded"')) return html;
  const labels = new Set<string>();
  let [result, copied, textEnd] = ["", 0, 0];
  const endBlock = () => {
    result += html.slice(copied, textEnd) + [...labels].join("");
    copied = textEnd;
    labels.clear();
  };
  for (const { 0: text, index, groups: { figure, label } = {} } of html.matchAll(token)) {
    if (label !== undefined) {
      labels.add(label);
      result += html.slice(copied, index) + figure;
      copied = index + text.length;
      textEnd = copied;
    } else if (blockTag.test(text)) endBlock();
    else if (!opening.test(text)) textEnd = index + text.length;
  }
  endBlock();
  return result + html.slice(copied);
}
