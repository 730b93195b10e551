import { findMarkers, type Marker } from "./find-markers.ts";
import { findLineStart } from "./markdown-layout.ts";
import type { PageFormat } from "./marker-syntax.ts";
import type { MarkerProblem } from "./pair-comments.ts";
import { findRestMarkers } from "./rest-markers.ts";

// The label of a recorded result precedes its marker. The content stays the output alone, which the audit compares.

/** An author may replace the first with its translation. */
const labels = ["(recorded)", "(記録値)"] as const;

type LabelledPage = {
  readonly text: string;
  readonly missing: readonly (MarkerProblem & { readonly update: string })[];
  readonly warnings: readonly MarkerProblem[];
};

/** Returns a page with a label before each marker whose run is one of `ids`. */
export function addRecordedLabels(
  page: string,
  ids: { readonly has: (id: string) => boolean },
  format: PageFormat,
): LabelledPage {
  if (format === "rest") {
    // A substitution is shown far from its marker.
    const found = findRestMarkers(page).markers.filter(({ id }) => ids.has(id));
    const warnings = (labels.some((it) => page.includes(it)) ? [] : found).map(({ id, line }) => ({
      line,
      message: `${id} rests on a recorded run. Write ${labels[0]} where the page shows its result`,
    }));
    return { text: page, missing: [], warnings };
  }
  const { markers } = findMarkers(page, { isMdx: format === "mdx" });
  const unlabelled = markers.filter((marker) => ids.has(marker.id) && !hasLabel(marker, page));
  let [text, copied] = ["", 0];
  for (const marker of unlabelled) {
    text += page.slice(copied, marker.outer.start) + labels[0] + getSeparator(marker, page);
    copied = marker.outer.start;
  }
  const missing = unlabelled.map(({ id, file, line }) => ({
    line,
    message: `${id} ${file} rests on a recorded run, but has no label ${labels[0]} before it`,
    update: `labelled ${id} ${file} as ${labels[0]}`,
  }));
  return { text: text + page.slice(copied), missing, warnings: [] };
}

function hasLabel({ outer }: Marker, page: string): boolean {
  let end = outer.start;
  while (/[\s>]/.test(page[end - 1] ?? "")) end -= 1;
  return labels.some((label) => page.endsWith(label, end));
}

/** The label of a block is a paragraph of its own. */
function getSeparator({ pointer, outer, indentation }: Marker, page: string): string {
  const startsLine = /^[\s>]*$/.test(page.slice(findLineStart(page, outer.start), outer.start));
  if (pointer !== undefined || !startsLine) return " ";
  const lineEnding = /\r\n?|\n/.exec(page)?.[0] ?? "\n";
  return `${lineEnding}${indentation.trimEnd()}${lineEnding}${indentation}`;
}
