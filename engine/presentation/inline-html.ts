import { isInexact, type Run, type Verdict } from "@receipts/formats/engine/manifest.ts";
import { formatCommandLines, splitAtFlags } from "@receipts/formats/text/command-lines.ts";
import { escapeHtml } from "@receipts/formats/text/escape-html.ts";
import type { Messages } from "./language/english.ts";
import { interpolate } from "./language/messages.ts";

// Commands, digests and verdicts as HTML. Every text is escaped. The style sheet of `@receipts/astro` has the classes.

/** Renders shell text that may wrap anywhere except inside a flag. */
export function renderCommandText(text: string): string {
  return splitAtFlags(text)
    .map(escapeHtml)
    .map((part, index) => (index % 2 === 1 ? `<span class="receipts-flag">${part}</span>` : part))
    .join("");
}

/** Renders a command on lines of at most `columns` characters. */
export function renderCommandLines(command: readonly string[], columns?: number): string {
  return renderShellLines(formatCommandLines(command, columns));
}

/** The indentation is outside the wrapping element, which gives wrapped text a hanging indent. */
export function renderShellLines(lines: readonly string[]): string {
  const renderLine = (line: string) => {
    // A long path wraps after a slash, not inside a name.
    const segments = line
      .trimStart()
      .split(/(?<=\/)/)
      .map(renderCommandText);
    return `${/^ */.exec(line)?.[0]}<span class="receipts-line">${segments.join("<wbr>")}</span>`;
  };
  return lines.map(renderLine).join("\n");
}

/** Renders the ends of a digest, which are enough to compare by eye. Screen readers and printed pages get all of it. */
export function renderDigest(sha256: string): string {
  const [whole, ends] = [sha256, `${sha256.slice(0, 6)}…${sha256.slice(-4)}`].map(escapeHtml);
  return `<span class="receipts-digest" title="${whole}" data-pagefind-ignore><span aria-hidden="true">${ends}</span><span class="receipts-whole">${whole}</span></span>`;
}

/**
 * Renders the outcome of a rerun. It says so if the outputs matched but were not compared byte for byte, or if the run
 * depends on the recorded runs `sources`.
 */
export function renderVerdict(
  { run, verdict }: { readonly run: Run; readonly verdict: Verdict },
  sources: readonly string[],
  messages: Messages,
): string {
  const [classes, label] =
    verdict === "good" && isInexact(run)
      ? [`${verdict} receipts-inexact`, `${messages[verdict]} (${messages.inexact})`]
      : [verdict, messages[verdict]];
  const note = run.recorded ? "" : renderRecordedLabel(run.id, sources, messages);
  return `<span class="receipts-verdict ${classes}">${escapeHtml(label)}</span>${note}`;
}

/** Renders the label of a result that rests on the recorded runs `sources`, or nothing if there are none. */
export function renderRecordedLabel(
  run: string,
  sources: readonly string[],
  messages: Messages,
): string {
  const description = describeRecordedSources(run, sources, messages);
  if (description === undefined) return "";
  const { label, title } = description;
  return `<small class="receipts-recorded" title="${escapeHtml(title)}"> (${escapeHtml(label)})</small>`;
}

/** Returns the unescaped text of that label, and its explanation. */
export function describeRecordedSources(
  run: string,
  sources: readonly string[],
  messages: Messages,
): { readonly label: string; readonly title: string } | undefined {
  if (sources.length === 0) return undefined;
  if (sources.includes(run)) return { label: messages.recorded, title: messages.recordedMeans };
  const runs = sources.join(messages.separator);
  return { label: messages.fromRecorded, title: interpolate(messages.dependsOnRecorded, { runs }) };
}
