import { element, type Markup } from "@receipts/markup/markup.ts";
import type { TamperMessages } from "../i18n/en/tamper-file.ts";

/** A text and the accepted text, each with its hex SHA-256 digest. */
export type DigestComparison = {
  readonly text: string;
  readonly digest: string;
  readonly accepted: { readonly text: string; readonly digest: string };
};

/** Renders whether the text is the accepted one and, if not, the first line that differs. */
export function renderDigestStatus(
  { text, digest, accepted }: DigestComparison,
  messages: TamperMessages,
): Markup {
  const differingDigits = [...digest].filter(
    (digit, index) => digit !== accepted.digest[index],
  ).length;
  const renderStatus = (verdict: string, headline: string, explanation: string) => [
    element("strong", { class: `mark ${verdict}` }, headline),
    element("span", {}, explanation),
  ];
  return differingDigits === 0
    ? renderStatus("good", messages.unchanged, messages.unchangedDetail)
    : renderStatus(
        "bad",
        messages.changed(findFirstChangedLine(text, accepted.text)),
        messages.changedDetail(differingDigits, digest.length),
      );
}

/** Renders a digest and highlights the digits that differ from the accepted one. */
export function renderDigestDigits(digest: string, accepted: string): Markup {
  return [...digest].map((digit, index) =>
    digit === accepted[index] ? element("span", {}, digit) : element("b", {}, digit),
  );
}

/** Returns the 1-based number of the first line in which two texts differ. */
function findFirstChangedLine(text: string, accepted: string): number {
  const lines = text.split("\n");
  const acceptedLines = accepted.split("\n");
  const lineCount = Math.max(lines.length, acceptedLines.length);
  const index = Array.from({ length: lineCount }, (_, line) => line).find(
    (line) => lines[line] !== acceptedLines[line],
  );
  return (index ?? 0) + 1;
}
