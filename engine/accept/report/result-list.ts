import { formatCount } from "@receipts/formats/text/plural.ts";
import { isText } from "../../bytes.ts";
import { describeMatch } from "../../disclosure/find-copies.ts";
import { getFamily } from "../../paths/outputs.ts";
import { formatAcceptCommand } from "../../privacy/accept-command.ts";
import { formatOutputCommand, nameOutput } from "../../privacy/notices.ts";
import { getResultKey, type PublicResult } from "./public-results.ts";

/** Of a run's files with one directory, type and finding, only the largest are named. The others are counted. */
const namedFilesMax = 5;

/** Further private sources of a result are only counted. */
const namedSourcesMax = 3;

/** Returns the list of public results that come from private data, with the copies first. It quotes no content. */
export function formatResultList(
  results: readonly PublicResult[],
  isPreview = false,
): readonly string[] {
  if (results.length === 0) return [];
  const sorted = results.toSorted(
    (one, other) => getRank(one) - getRank(other) || other.bytes.length - one.bytes.length,
  );
  const unique = [...Map.groupBy(sorted, getResultKey).values()].flatMap(([first]) => first ?? []);
  const groups = Map.groupBy(
    unique,
    (result) => `${result.run.id} ${getFamily(result.output)} ${describeFinding(result)}`,
  );
  const prefix = results.some(({ match }) => match) ? "warning: these" : "These";
  return [
    `\n${prefix} results come from private data, and ${isPreview ? "would be" : "are"} public. Read them before you commit. To withhold one, run its command:`,
    ...[...groups.values()].flatMap(formatGroup),
    ...(results.every(({ isChosen }) => isChosen)
      ? []
      : ["To publish one without this notice, pass --publish instead."]),
  ];
}

function getRank({ match }: PublicResult): number {
  if (match === undefined) return 2;
  return match.isCertain ? 0 : 1;
}

function describeFinding({ match, sources }: PublicResult): string {
  if (match !== undefined) return `${describeMatch(match)} ${match.name}`;
  const more = sources.length - namedSourcesMax;
  return `depends on ${sources.slice(0, namedSourcesMax).join(", ")}${more > 0 ? ` and ${more} more` : ""}`;
}

function formatGroup(group: readonly PublicResult[]): readonly string[] {
  const named = group.slice(0, namedFilesMax).map(formatResult);
  const next = group[namedFilesMax];
  if (next === undefined) return named;
  const [rest, family] = [group.length - namedFilesMax, getFamily(next.output)];
  const command = formatAcceptCommand(next.run.id, "--withhold", family);
  return [
    ...named,
    `  … and ${formatCount(rest, "more such file")}. For all files that match ${family}: ${command}`,
  ];
}

function formatResult(result: PublicResult): string {
  const { run, output, bytes, match } = result;
  const size = match === undefined ? ` (${describeSize(bytes)})` : "";
  return `  ${nameOutput(run, output)}${size} ${describeFinding(result)}: ${formatOutputCommand(run, output, "--withhold")}`;
}

/** Counts lines without decoding, because an output can be longer than a string. */
function describeSize(bytes: Buffer): string {
  if (!isText(bytes)) return formatCount(bytes.length, "byte");
  let lines = 0;
  for (let start = 0; start < bytes.length; lines += 1)
    start = bytes.indexOf(10, start) + 1 || bytes.length;
  return formatCount(lines, "line");
}
