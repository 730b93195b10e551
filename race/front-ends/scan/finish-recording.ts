import { idleMsMax } from "../../common/limits.ts";
import { toStatementShape } from "../../sql/literals.ts";
import { formatStatus } from "../applications/http.ts";
import { type Copies, sendAlone } from "./copies.ts";
import { postponeExpiry } from "./postpone-expiry.ts";
import { toUndecided } from "./race-requests.ts";
import {
  addRequest,
  type RecordedRequest,
  type Recording,
  type StrayWrite,
  toLeftOut,
  type UnfinishedRequest,
} from "./record.ts";
import { toRoute } from "./routes.ts";

const endlessReason = `it did not end when it was sent again alone, or paused for more than ${idleMsMax / 1000} s`;

/** Observes each unfinished request again, alone and to its end, and attributes the writes between requests. */
export async function finishRecording(recording: Recording, copies: Copies): Promise<Recording> {
  const lists = { requests: [...recording.requests], leftOut: [...recording.leftOut] };
  const endlessRoutes = new Set<string>();
  let { strayWrites } = recording;
  for (const request of recording.unfinished) {
    const route = toRoute(request.label);
    const repeated = endlessRoutes.has(route)
      ? endlessReason
      : await repeatRequest(request, copies);
    if (repeated === endlessReason) endlessRoutes.add(route);
    if (typeof repeated === "string")
      lists.leftOut.push(toLeftOut(request, repeated, request.mayHaveWritten));
    else {
      addRequest(lists, repeated);
      strayWrites = omitOwnWrites(strayWrites, repeated);
    }
  }
  const findLateWrite = ({ number }: RecordedRequest) =>
    strayWrites.find((write) => write.number === number && !write.isOverlapped)?.shape;
  const requests = lists.requests
    .map((request) => ({ ...request, lateWrite: findLateWrite(request) }))
    .sort((one, other) => one.number - other.number);
  return { ...recording, requests, leftOut: lists.leftOut, unfinished: [], strayWrites };
}

/** Returns the request with its whole effect, or the reason why it cannot be raced. */
async function repeatRequest(
  { relayed, hasEnded, mayHaveWritten, ...request }: UnfinishedRequest,
  copies: Copies,
): Promise<RecordedRequest | string> {
  if (!hasEnded && !mayHaveWritten)
    return "it did not end, like an event stream, and wrote nothing";
  const { before, recordedAt } = request;
  try {
    const state = postponeExpiry(before, recordedAt) ?? before;
    const { effect, response } = await sendAlone(copies, copies.pair[0], request, state);
    const [{ status }, expected] = [response, relayed.response.status];
    copies.isUsed = true;
    if (status === undefined) return endlessReason;
    if (expected === undefined ? status >= 400 : status !== expected)
      return `it did not end in time, and got ${formatStatus(status)} when it was sent again alone`;
    return { ...request, ...effect, status };
  } catch (error) {
    return `it did not end in time, and could not be sent again: ${toUndecided(error).reason}`;
  }
}

/** Removes the writes that a slow request sent after its observation had ended. */
function omitOwnWrites(
  writes: readonly StrayWrite[],
  request: RecordedRequest,
): readonly StrayWrite[] {
  const rest = [...writes];
  for (const { text } of request.statements) {
    const index = rest.findIndex(
      ({ number, shape }) => number >= request.number && shape === toStatementShape(text),
    );
    if (index >= 0) rest.splice(index, 1);
  }
  return rest;
}
