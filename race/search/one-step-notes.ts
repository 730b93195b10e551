// Notes the functions and query texts whose statements a pass has run without a pause between them.

import type { RaceSchema } from "../database/schema.ts";
import { changesTable } from "../scheduler/executed-step.ts";
import { planTextPauses } from "../scheduler/function-step.ts";
import type { ExecutedInterleaving } from "../scheduler/run-interleaving.ts";

/** The code that the calls have run so far. */
export type CodeHistory = {
  readonly texts: Set<string>;
  readonly changedTables: Set<string>;
  /** The calls that have sent a text of several statements. The value is true if each can be paused at every query. */
  readonly compoundCalls: Map<number, boolean>;
  /** The functions, and the indexes of the calls, with a pause that was skipped. */
  readonly skipped: Set<string | number>;
};

export type OneStepNote = {
  readonly message: string;
  /** Whether the function pass pauses before every query of that code. */
  readonly isPausable: boolean;
};

export function createCodeHistory(): CodeHistory {
  return {
    texts: new Set(),
    changedTables: new Set(),
    compoundCalls: new Map(),
    skipped: new Set(),
  };
}

export function recordCode(
  { texts, changedTables, compoundCalls, skipped }: CodeHistory,
  { steps, skippedPauses }: ExecutedInterleaving,
  { code: { pausable }, tables }: RaceSchema,
): void {
  for (const owner of skippedPauses ?? []) skipped.add(owner);
  for (const step of steps.filter(({ observation }) => observation !== undefined)) {
    const { participantIndex: call, statement, observation } = step;
    const { points, isComplete } = planTextPauses(pausable, statement.text);
    if (observation?.isCompound || points.length > 0)
      compoundCalls.set(call, isComplete && compoundCalls.get(call) !== false);
    if (pausable.functions.size === 0) continue;
    texts.add(statement.text);
    for (const [index, { name }] of tables.entries()) {
      const unqualified = name.replace(/^.*\./, "").toLowerCase();
      if (!changedTables.has(unqualified) && changesTable(step, index))
        changedTables.add(unqualified);
    }
  }
}

export function listOneStepNotes(
  { texts, changedTables, compoundCalls, skipped }: CodeHistory,
  { code: { pausable } }: RaceSchema,
  callNames: readonly string[],
): readonly OneStepNote[] {
  const skippedFunctions = [...skipped].filter((owner) => typeof owner === "string");
  const functions = new Set([...pausable.listReached(texts, changedTables), ...skippedFunctions]);
  return [
    ...[...functions].map((name) => ({
      message: `The function ${name} ran as one step, so a race or a deadlock between its statements can be missed.`,
      isPausable: pausable.functions.get(name) === true && !skipped.has(name),
    })),
    ...[...compoundCalls].map(([call, isComplete]) => ({
      message: `${callNames[call]} sends a query text that runs several statements as one step. Other calls were not tried between them.`,
      isPausable: isComplete && !skipped.has(call),
    })),
  ];
}
