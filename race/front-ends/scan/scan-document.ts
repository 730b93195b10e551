import { getPasses } from "@receipts/formats/solver/race-graph.ts";
import type { Scan, ScanEntry } from "@receipts/formats/solver/scan.ts";
import { sha256 } from "@receipts/formats/text/sync-digest.ts";
import { getRaceNotes } from "../../result/text/notes.ts";
import { countErrors, getWorstKind } from "../../result/verdict.ts";
import { createRedactor, listStoredSecrets } from "./redact.ts";
import { listReplacedWords, toRoute } from "./routes.ts";
import type { RacedRequest, ScannedRace, ScanResult } from "./scan-result.ts";

/** Returns the document `yichus.scan/1`. */
export function toScanDocument(scan: ScanResult): Scan {
  const redact = createRedactor(listRequests(scan), scan.races.flatMap(listStoredSecrets));
  // Further lines quote the application's output.
  const toText = (text: string) => redact(text.replace(/\n.*/s, ""));
  return {
    schema: "yichus.scan/1",
    ...(scan.isInterrupted && { interrupted: true }),
    races: scan.races.map((race) => toEntry(race, listRequests(scan), toText)),
    leftOut: scan.leftOut.map(({ number, label, reason, mayHaveWritten }) => ({
      number,
      route: toRoute(label),
      reason: toText(reason),
      mayHaveWritten,
    })),
    counts: scan.counts,
    commandFailed: scan.commandFailure !== undefined,
    wroteBetweenRequests: scan.wroteBetweenRequests,
    notes: scan.notes.map(toText),
  };
}

export function listRequests({ races }: ScanResult): readonly RacedRequest[] {
  return races.flatMap(({ requests }) => requests);
}

/** Names a race by its routes, as in `POST /cart and POST /orders/:id/pay`. */
export function formatRoutes([first, second]: ScanEntry["requests"]): string {
  return `${first.route} ${first.number === second.number ? "twice" : `and ${second.route}`}`;
}

function toEntry(
  {
    requests: [first, second],
    verdict,
    reason,
    runs,
    result,
    notes,
    isPairedByTable,
    isExtra,
  }: ScannedRace,
  all: readonly RacedRequest[],
  toText: (text: string) => string,
): ScanEntry {
  const outcomes = result?.levels.flatMap(getPasses).flatMap((pass) => pass.outcomes) ?? [];
  const brokenRules = result?.rules.filter(
    ({ builtIn }, index) => !builtIn && outcomes.some(({ broken }) => broken.includes(index)),
  );
  const kind = result && getWorstKind(result);
  return {
    requests: [toEntryRequest(first, all), toEntryRequest(second, all)],
    ...(isPairedByTable && { pairedByTable: true }),
    ...(isExtra && { extra: true }),
    verdict,
    failure: kind === "accepted" ? "response" : (kind ?? null),
    acceptedTwice: kind === "accepted",
    ignoredTables: result?.ignoredTables ?? [],
    brokenRules: brokenRules?.map(({ name }) => name) ?? [],
    errors: countErrors({ outcomes }).map(({ code }) => code),
    reason: reason === undefined ? null : toText(reason),
    runs,
    notes: [...notes, ...(result === undefined ? [] : getRaceNotes(result))].map(toText),
  };
}

/** The digest is too short to identify a word that is a secret. */
const variantLength = 4;

function toEntryRequest(
  request: RacedRequest,
  all: readonly RacedRequest[],
): ScanEntry["requests"][0] {
  const { number, route, kind } = request;
  const getWords = ({ label }: RacedRequest) => listReplacedWords(label, route).join("/");
  const words = getWords(request);
  const isAmbiguous = all.some(
    (other) => other.route === route && other.kind !== kind && getWords(other) !== words,
  );
  if (!isAmbiguous) return { number, route };
  return {
    number,
    route,
    variant: sha256(words).slice(0, variantLength),
  };
}
