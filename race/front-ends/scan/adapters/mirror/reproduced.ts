import { formatCount } from "@receipts/formats/text/plural.ts";
import { formatStatus } from "../../../applications/http.ts";
import type { Revision } from "../../adapter.ts";
import { getWrittenTables } from "../../effects.ts";
import { hasLoginHeader } from "../../login-header.ts";
import { type RecordedRequest, type Recording, toLeftOut } from "../../record.ts";

/** What a request did in its test. */
export type TestOutcome = {
  label: string;
  status?: number | undefined;
  changedTables: readonly string[];
  /** Why it was not sent to the scanned server. */
  failure?: string;
};

/** Carries the index of a request's `TestOutcome` into the recording. */
export const indexHeader = "x-yichus-mirror";

const forcedLoginAdvice =
  " to the user of force_authenticate. Save that user, and if --serve sets PYTHONPATH, include $PYTHONPATH in the value";

/** Leaves out the requests that behaved differently on the scanned server, and names those that did not reach it. */
export function keepReproduced(recording: Recording, outcomes: readonly TestOutcome[]): Revision {
  const requests: RecordedRequest[] = [];
  const leftOut = [...recording.leftOut];
  const seen = new Set<TestOutcome | undefined>();
  let reproducedCount = 0;
  for (const request of recording.requests) {
    const outcome = outcomes[Number(new Map(request.headers).get(indexHeader))];
    const difference = outcome && findDifference(outcome, request);
    seen.add(outcome);
    if (difference === undefined) {
      requests.push({
        ...request,
        headers: request.headers.filter(([name]) => name !== indexHeader),
      });
      if (outcome && mayHaveWritten(outcome)) reproducedCount += 1;
    } else leftOut.push(toLeftOut(request, `not reproduced: ${difference}`, true));
  }
  for (const outcome of outcomes.filter((each) => !seen.has(each) && mayHaveWritten(each))) {
    const { label, failure } = outcome;
    if (failure === undefined && recording.leftOut.some((each) => each.label === label)) continue;
    const number = requests.length + leftOut.length + 1;
    const reason = `not reproduced: ${failure ?? "it is not a valid HTTP request"}`;
    leftOut.push(toLeftOut({ number, label }, reason, true));
  }
  const notes = getShareNote(reproducedCount, outcomes.filter(mayHaveWritten).length);
  return { requests, leftOut, notes };
}

function getShareNote(reproducedCount: number, writingCount: number): readonly string[] {
  if (writingCount === 0) return [];
  const note = `The scanned server reproduced ${reproducedCount} of the tests' ${formatCount(writingCount, "writing request")}.`;
  if (reproducedCount === writingCount) return [note];
  return [`${note} A test's mocks and overridden settings do not reach that server.`];
}

function mayHaveWritten({ changedTables, failure }: TestOutcome): boolean {
  return changedTables.length > 0 || failure !== undefined;
}

function findDifference(
  { status, changedTables }: TestOutcome,
  request: RecordedRequest,
): string | undefined {
  const isLoginRefused = [401, 403].includes(request.status) && hasLoginHeader(request.headers);
  if (request.status !== status)
    return `the test got ${formatStatus(status)}, and the scanned server gave ${formatStatus(request.status)}${isLoginRefused ? forcedLoginAdvice : ""}`;
  // A redirect to the login page has the same status as one after a success.
  const written = getWrittenTables(request);
  const missing = changedTables.filter((name) => !written.includes(name));
  return missing.length === 0 ? undefined : `it changed ${missing.join(", ")} only in the test`;
}
