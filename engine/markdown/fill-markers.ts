import { findMarkers, type Marker } from "./find-markers.ts";
import { findLineStart } from "./markdown-layout.ts";
import type { PageFormat } from "./marker-syntax.ts";
import type { CommentPair, MarkerProblem } from "./pair-comments.ts";
import { type MarkerOutputs, type Refusal, readContent } from "./read-content.ts";
import { type MarkerContent, renderContent } from "./render-value.ts";
import { renderRestContent, showsRestContent } from "./rest-content.ts";
import { findRestMarkers } from "./rest-markers.ts";
import { showsContent } from "./shown-content.ts";

const shownMax = 60;

/** `update` describes the correction. A figure whose run has no accepted result gets none. */
type StaleFigure = MarkerProblem & { readonly update?: string };

type FillResult = {
  /** The text with current figures. It is unchanged if there is an error. */
  readonly text: string;
  readonly stale: readonly StaleFigure[];
  readonly errors: readonly MarkerProblem[];
  readonly warnings?: readonly MarkerProblem[];
};

type ContentKind = MarkerContent["kind"];

type OutputGetter = (id: string) => Promise<MarkerOutputs>;

/** The steps that depend on the format of a page. */
type Dialect<Found extends CommentPair> = {
  readonly find: (text: string) => {
    readonly markers: readonly Found[];
    readonly errors: readonly MarkerProblem[];
  };
  /** Returns whether Markdown can be inserted at a marker. */
  readonly takesMarkdown: (marker: Found, page: string) => boolean;
  readonly render: (content: MarkerContent, marker: Found, page: string) => string;
  readonly shows: (content: MarkerContent, marker: Found, page: string) => boolean;
  /** Returns whether a marker still works after the page was filled. `written` is the kind of its new content. */
  readonly isIntact: (before: Found, after: Found, written: ContentKind | undefined) => boolean;
};

const rest = {
  find: findRestMarkers,
  takesMarkdown: () => false,
  render: renderRestContent,
  shows: showsRestContent,
  isIntact: () => true,
};

/**
 * Updates the content of the markers in a page, and nothing else. `warned` collects the warnings about the files that
 * are shown, so that each is reported once, however many markers and pages show the file.
 */
export function fillMarkers(
  text: string,
  getOutputs: OutputGetter,
  format: PageFormat = "markdown",
  warned = new Set<string>(),
): Promise<FillResult> {
  if (format === "rest") return fillPage(text, getOutputs, warned, rest);
  return fillPage<Marker>(text, getOutputs, warned, {
    find: (page) => findMarkers(page, { isMdx: format === "mdx" }),
    takesMarkdown: ({ outer }, page) =>
      /^[\s>]*$/.test(page.slice(findLineStart(page, outer.start), outer.start)),
    render: renderContent,
    shows: showsContent,
    isIntact: (before, after, written) => {
      if (written === "table" || written === "code") return after.block !== undefined;
      return before.pointer === undefined || after.isInHtml === before.isInHtml;
    },
  });
}

async function fillPage<Found extends CommentPair>(
  text: string,
  getOutputs: OutputGetter,
  warned: Set<string>,
  dialect: Dialect<Found>,
): Promise<FillResult> {
  const found = dialect.find(text);
  const misplaced = found.markers
    .filter((marker) => marker.isMarkdown && !dialect.takesMarkdown(marker, text))
    .map((marker) => ({
      line: marker.line,
      message: `${formatTarget(marker)} cannot be inserted as Markdown here. Put the marker on a line of its own in a Markdown or MDX page`,
    }));
  const errors = await omitProse([...found.errors, ...misplaced], getOutputs);
  if (errors.length > 0) return { text, stale: [], errors };
  const lineEnding = /\r\n?|\n/.exec(text)?.[0] ?? "\n";
  const stale: StaleFigure[] = [];
  const warnings: MarkerProblem[] = [];
  const causes = new Set<Refusal["cause"]>();
  const report = (line: number, { reason, isStale, cause }: Refusal) => {
    if (cause !== undefined && causes.has(cause)) return;
    causes.add(cause);
    (isStale ? stale : errors).push({ line, message: reason });
  };
  const warn = (line: number, message: string | undefined) => {
    if (message === undefined || warned.has(message)) return;
    warned.add(message);
    warnings.push({ line, message });
  };
  const changed = new Map<Found, ContentKind>();
  let [filled, copied] = ["", 0];
  for (const marker of found.markers) {
    const { id, line, start, end } = marker;
    const content = await readContent(marker, await getOutputs(id));
    if (!content.ok) {
      report(line, content);
      continue;
    }
    const value = dialect.render(content.value, marker, text);
    const shown = text.slice(start, end).replaceAll(/\r\n?/g, "\n");
    warn(line, content.warning);
    const control = describeControlCharacter(marker, value);
    if (control !== undefined) errors.push({ line, message: control });
    else if (value !== shown && !dialect.shows(content.value, marker, text)) {
      stale.push({
        line,
        message: describeDifference(marker, content.value.kind, value, shown),
        update: describeUpdate(marker, content.value.kind, value, shown),
      });
      changed.set(marker, content.value.kind);
      filled += `${text.slice(copied, start)}${value.replaceAll("\n", lineEnding)}`;
      copied = end;
    }
  }
  filled += text.slice(copied);
  if (errors.length === 0 && changed.size > 0)
    errors.push(...findMisplacedMarker(found.markers, { changed, filled }, dialect));
  return { text: errors.length > 0 ? text : filled, stale, errors, ...listIfAny(warnings) };
}

function listIfAny(warnings: readonly MarkerProblem[]): Pick<FillResult, "warnings"> {
  return warnings.length > 0 ? { warnings } : {};
}

/** Leaves out the problems of comments that only resemble a marker. */
async function omitProse(
  problems: readonly MarkerProblem[],
  getOutputs: OutputGetter,
): Promise<MarkerProblem[]> {
  const errors: MarkerProblem[] = [];
  for (const { ifRunExists: id, ...error } of problems) {
    if (id === undefined || (await getOutputs(id)) !== "unknown run") errors.push(error);
  }
  return errors;
}

function describeControlCharacter({ id, file }: CommentPair, value: string): string | undefined {
  const [control] = /[^\P{Cc}\t\n]|\p{Cs}/u.exec(value) ?? [];
  if (control === undefined) return undefined;
  const code = control.charCodeAt(0).toString(16).toUpperCase().padStart(4, "0");
  return `${id}: ${file} has the control character U+${code}, which a page cannot show. Remove it from the output`;
}

/**
 * Parses the filled text again, and reports the first marker that is not read back as it was written. For example,
 * a fence inside `<pre>` starts no code block, so the output would be live HTML.
 */
function findMisplacedMarker<Found extends CommentPair>(
  before: readonly Found[],
  {
    changed,
    filled,
  }: { readonly changed: ReadonlyMap<Found, ContentKind>; readonly filled: string },
  { find, isIntact }: Dialect<Found>,
): readonly MarkerProblem[] {
  const { markers } = find(filled);
  const broken = before.find((marker, index) => {
    const after = markers[index];
    if (after === undefined || formatTarget(after) !== formatTarget(marker)) return true;
    return !isIntact(marker, after, changed.get(marker));
  });
  if (broken === undefined) return [];
  const message = `${formatTarget(broken)} cannot be shown in this position. Move the marker to a paragraph of its own, outside HTML elements and tables`;
  return [{ line: broken.line, message }];
}

function describeDifference(
  marker: CommentPair,
  kind: ContentKind,
  value: string,
  shown: string,
): string {
  if (kind === "value" || !shown.trim().includes("\n")) {
    return `${formatTarget(marker)} is ${abbreviate(value)}; the text says ${abbreviate(shown)}`;
  }
  // Blocks often start alike, so this quotes the first line that differs in more than its padding.
  const [now, before] = [listLines(value), listLines(shown)];
  const unpad = (line = "") => line.replaceAll(/\s|-(?=-)/g, "");
  const index = (now.length > before.length ? now : before).findIndex(
    (_, at) => unpad(now[at]) !== unpad(before[at]),
  );
  if (index === -1) return `${formatTarget(marker)} differs from the text in its spacing`;
  return `${formatTarget(marker)} has ${abbreviate(now[index] ?? "")} where the text has ${abbreviate(before[index] ?? "")}`;
}

function describeUpdate(
  marker: CommentPair,
  kind: ContentKind,
  value: string,
  shown: string,
): string {
  const update = `updated ${formatTarget(marker)}`;
  if (kind !== "value") return update;
  return `${update} from ${abbreviate(shown)} to ${abbreviate(value)}`;
}

function listLines(block: string): readonly string[] {
  const lines = block.split("\n").map((line) => line.replace(/^[\s>]*/, ""));
  return lines.filter((line) => line !== "");
}

function formatTarget({ id, file, pointer }: CommentPair): string {
  return [id, file, ...(pointer === undefined ? [] : [pointer])].join(" ");
}

function abbreviate(value: string): string {
  const text = value.trim().replaceAll(/\s+/g, " ");
  if (text === "") return "nothing";
  return text.length > shownMax ? `${text.slice(0, shownMax - 1)}…` : text;
}
