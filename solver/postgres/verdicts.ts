import { driftSentence, sentencesOf } from "@receipts/formats/solver/admission-sentences.ts";
import { holdersOf } from "../admission/decide/holders.ts";
import type { Judged } from "../admission/judge.ts";
import { operationEntries } from "../admission/result/operations.ts";
import { replayIn } from "../admission/result/result.ts";
import type { Verdict } from "./types.ts";

/** Returns the verdict of each operation by position. Reasons are computed only if one is not admitted. */
export function verdictsOf(judged: Judged, scale: number): (at: number) => Verdict {
  const { requests, decision, replay } = judged;
  let explain: ((at: number) => Verdict) | undefined;
  return (at) => {
    if (replay.drift === undefined && decision.admitted[at] === true) {
      return { id: requests[at]?.id ?? "", verdict: "admitted", reasons: [] };
    }
    explain ??= explainerOf(judged, scale);
    return explain(at);
  };
}

function explainerOf(judged: Judged, scale: number): (at: number) => Verdict {
  const entryAt = operationEntries(judged, holdersOf(judged.question, judged.decision.admitted));
  const replay = replayIn(judged, false);
  const drift = replay.drift === null ? [] : [driftSentence(replay.drift)];
  return (at) => {
    const entry = entryAt(at);
    const reasons = [...sentencesOf(entry, { replay, scale }), ...drift];
    return { id: entry.id, verdict: entry.verdict, reasons };
  };
}
