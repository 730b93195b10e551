import {
  discardsStderr,
  isInexact,
  type Run,
  type Verdict,
} from "@receipts/formats/engine/manifest.ts";
import type { Messages } from "receipts/presentation/language/english.ts";
import { interpolate } from "receipts/presentation/language/messages.ts";
import type { UsedTool } from "receipts/presentation/tool-archives.ts";

/** Explains a verdict. A match is called exact only if the run's outputs are compared byte for byte. */
export function describeVerdict(run: Run, verdict: Verdict, messages: Messages): string {
  return verdict === "good" && isInexact(run) ? messages.inexactMeans : messages[`${verdict}Means`];
}

/** Returns a run's tools, each with the version that produced the accepted result, and its requirements. */
export function listNeeds({ tools = [], requires }: Run, messages: Messages): readonly string[] {
  const names = tools.map(({ name, version }) =>
    version === "any" ? name : interpolate(messages.acceptedWith, { name, version }),
  );
  return [...names, ...requires];
}

/**
 * Returns the notes to show beside a run's command: how its outputs were compared, and what it needs besides its input
 * files.
 */
export function describeConditions(
  run: Run,
  messages: Messages,
  tools: readonly UsedTool[] = [],
): readonly string[] {
  const { normalize = [], tolerance, dependencies = [], environment = [] } = run;
  const patterns = normalize.map((pattern) => `/${pattern}/`).join(", ");
  const variables = environment.map(({ name, value }) =>
    value === undefined ? `${name} (${messages.withheld})` : `${name}=${value}`,
  );
  const published = tools.filter(({ archive }) => archive !== undefined).map(({ name }) => name);
  const libraries = interpolate(
    published.length > 0 ? messages.otherLibraries : messages.libraries,
    {
      names: dependencies.join(", "),
      tools: published.join(messages.separator),
    },
  );
  return [
    normalize.length > 0 && interpolate(messages.normalized, { patterns }),
    tolerance !== undefined && !run.recorded && interpolate(messages.tolerance, { tolerance }),
    variables.length > 0 && interpolate(messages.variables, { names: variables.join(", ") }),
    dependencies.length > 0 && libraries,
    discardsStderr(run) && messages.noStderr,
  ].filter((message) => typeof message === "string");
}
