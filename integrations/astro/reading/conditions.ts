import {
  discardsStderr,
  isInexact,
  type Run,
  type Verdict,
} from "@receipts/formats/engine/manifest.ts";
import type { Words } from "../language/english.ts";
import { filled } from "../language/words.ts";

/** Returns the label of a verdict. A match that is not exact says so. */
export function verdictText(run: Run, verdict: Verdict, words: Words): string {
  const isQualified = verdict === "good" && isInexact(run);
  return isQualified ? `${words[verdict]} (${words.inexact})` : words[verdict];
}

/** Returns the sentences that qualify a run's receipt: how it was compared, and what it needs besides its inputs. */
export function conditionsOf(run: Run, words: Words): readonly string[] {
  const { normalize = [], tolerance, dependencies = [], environment = [] } = run;
  const patterns = normalize.map((pattern) => `/${pattern}/`).join(", ");
  const variables = environment.map(({ name, value }) =>
    value === undefined ? `${name} (${words.withheld})` : `${name}=${value}`,
  );
  return [
    normalize.length > 0 && filled(words.normalized, { patterns }),
    tolerance !== undefined && filled(words.tolerance, { tolerance }),
    variables.length > 0 && filled(words.variables, { names: variables.join(", ") }),
    dependencies.length > 0 && filled(words.libraries, { names: dependencies.join(", ") }),
    discardsStderr(run) && words.noStderr,
  ].filter((sentence) => typeof sentence === "string");
}
