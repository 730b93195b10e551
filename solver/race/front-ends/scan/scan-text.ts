import { formatCount } from "@receipts/formats/text/plural.ts";
import { getRaceNotes, renderNotes } from "../../result/text/notes.ts";
import { type ReportOptions, renderRaceText } from "../../result/text/text.ts";
import { formatIgnoredTables } from "../../result/text/verdict-text.ts";
import { urlVariable } from "../applications/environment.ts";
import { formatRequests } from "./race-requests.ts";
import {
  failsScan,
  isFinding,
  type ScannedRace,
  type ScanResult,
  type ScanVerdict,
} from "./scan-result.ts";

export type ScanTextOptions = ReportOptions & {
  readonly width: number;
  readonly isStrict: boolean;
};

/** The verdicts as printed, the most serious first. */
export const verdictLabels: Readonly<Record<ScanVerdict, string>> = {
  broken: "BROKEN",
  differs: "differs",
  undecided: "not decided",
  bounded: "bounded",
  good: "good",
};

const labelWidth = verdictLabels.undecided.length + 2;

/** Renders the line of a race that has ended, followed by the reason if it is not decided. */
export function renderRaceLine({ verdict, requests, runs, reason, result }: ScannedRace): string {
  const line = `${verdictLabels[verdict].padEnd(labelWidth)}${formatRequests(requests)}, ${formatCount(runs, "run")}${result ? formatIgnoredTables(result) : ""}\n`;
  return reason === undefined ? line : `${line}${reason.replace(/^/gm, " ".repeat(labelWidth))}\n`;
}

/** Renders what follows the lines of the races: the findings, the notes, the left-out requests and the counts. */
export function renderScanText(scan: ScanResult, options: ScanTextOptions): string {
  const { width, isStrict } = options;
  const findings = listFindings(scan, isStrict);
  const findingTexts = findings.flatMap(({ result, verdict }) => {
    if (result === undefined) return [];
    const text = renderRaceText(result, width, isStrict, options);
    // A single race is BROKEN even if only a status differs.
    const label = verdict === "differs" ? verdictLabels.differs : "$&";
    return `\n${"-".repeat(width)}\n${text.replace(/BROKEN(?=, not counted| with at most \d| in \d+ of )/g, label)}`;
  });
  return [
    ...findingTexts,
    findings.length === 0 ? "" : `\n${"-".repeat(width)}\n`,
    renderNotes([...groupNotes(scan.races, findings), ...scan.notes]),
    renderLeftOut(scan),
    renderCounts(scan),
  ].join("");
}

/** Returns the races to explain, the most serious first. With --strict, a database error is enough. */
export function listFindings({ races }: ScanResult, isStrict: boolean): readonly ScannedRace[] {
  return (["broken", "differs", "good"] as const).flatMap((verdict) =>
    races.filter(
      (race) =>
        race.verdict === verdict &&
        (verdict === "good" ? failsScan(race, isStrict) : isFinding(race)),
    ),
  );
}

/** Returns each note once, with the requests whose races have it. A finding's own text has the notes of its result. */
function groupNotes(
  races: readonly ScannedRace[],
  findings: readonly ScannedRace[],
): readonly string[] {
  const racesByNote = new Map<string, ScannedRace[]>();
  const passing = races.filter((race) => race.result !== undefined && !findings.includes(race));
  for (const race of races) {
    const resultNotes = race.result && passing.includes(race) ? getRaceNotes(race.result) : [];
    for (const note of [...race.notes, ...resultNotes])
      racesByNote.set(note, [...(racesByNote.get(note) ?? []), race]);
  }
  const name = ({ requests }: ScannedRace) =>
    [...new Set(requests.map(({ number }) => `#${number}`))].join("+");
  return [...racesByNote].map(([note, noted]) =>
    passing.length > 0 && passing.every((race) => noted.includes(race))
      ? note
      : `${noted.map(name).join(", ")}: ${note}`,
  );
}

function renderLeftOut({ leftOut }: ScanResult): string {
  const lines = leftOut.map(({ number, label, reason }) => `  #${number} ${label}: ${reason}\n`);
  return lines.length === 0 ? "" : `\nLeft out:\n${lines.join("")}`;
}

export function renderCounts(scan: ScanResult): string {
  const { races, leftOut, counts, commandFailure, wroteBetweenRequests } = scan;
  const { recorded, raced, repeated, readOnly, skippedPairs } = counts;
  const verdicts = Object.entries(verdictLabels).flatMap(([verdict, label]) => {
    const count = races.filter((race) => race.verdict === verdict).length;
    return count === 0 ? [] : `${count} ${label}`;
  });
  const lines = [
    `${formatCount(recorded, "request")} recorded: ${raced} raced, ${leftOut.length} left out, ${repeated} repeated an earlier one, ${readOnly} wrote nothing.`,
    `${formatCount(races.length, "race")}: ${verdicts.join(", ")}.`,
    ...(skippedPairs === 0
      ? []
      : [
          `${formatCount(skippedPairs, "pair")} skipped: the later request does not work before the earlier one.`,
        ]),
    ...(commandFailure === undefined
      ? []
      : [
          "The scan command failed, so some of its requests may be missing. With --strict, that fails the scan.",
        ]),
    ...(wroteBetweenRequests
      ? [
          `The application wrote between requests, and those writes were not raced. Send every request to $${urlVariable}, even if a link names another port, and run background jobs inline. With --strict, such a write fails the scan.`,
        ]
      : []),
  ];
  return `\n${lines.join("\n")}\n`;
}
