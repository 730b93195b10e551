import type { Admission, AdmissionOperation } from "@receipts/formats/solver/admission.ts";
import {
  independenceSentences,
  replaySentence,
  sentencesOf,
} from "@receipts/formats/solver/admission-sentences.ts";
import { emphasised, type Sentence, strong } from "./sentence.ts";

/** Returns why an operation was not admitted, in the sentences that the command line prints; none for others. */
export function whyEn(
  operation: AdmissionOperation,
  admission: Pick<Admission, "replay">,
): readonly Sentence[] {
  const sentences = sentencesOf(operation, admission);
  switch (operation.verdict) {
    case "admitted":
      return [];
    case "deferred": {
      const parts = operation.why.flatMap((why) =>
        "bound" in why ? [why.bound, `${why.shortfall} short`] : [why.property],
      );
      return sentences.map((sentence) => emphasised(sentence, [...new Set(parts)]));
    }
    case "refused":
      return [emphasised(sentences.join(" "), [operation.rule])];
    case "inconclusive":
      return [[strong(operation.reason), ". ", ...sentences]];
  }
}

/** Returns what the replay found, in the sentence that the command line prints. */
export function replayEn(replay: Admission["replay"]): Sentence {
  const { drift } = replay;
  const parts = drift === null ? [] : ["Model drift", drift.id ?? "", drift.key];
  return emphasised(replaySentence(replay), parts);
}

/** Returns a sentence for each key on which the order of the batch matters. */
export function independenceEn({ keys }: Pick<Admission, "keys">): readonly Sentence[] {
  return independenceSentences({ keys }).map((sentence) => [sentence]);
}
