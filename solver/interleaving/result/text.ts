import type { Json } from "@receipts/formats/json/canonical-json.ts";
import type {
  CellValue,
  InterleavingProperty,
  InterleavingResult,
  InterleavingSchedule,
  InterleavingStep,
} from "@receipts/formats/solver/interleaving.ts";
import { pluralize } from "@receipts/formats/text/plural.ts";
import { formatThousands } from "@receipts/formats/text/thousands.ts";

/** Renders a result as text: the verdicts, the size of the search, and each violation step by step. */
export function formatInterleavingReport(interleaving: InterleavingResult): string {
  const { schedules, schedule, explored } = interleaving;
  const scheduleSections =
    schedules.length === 0 && schedule.length > 0
      ? [formatSchedule(interleaving, schedule, "The schedule:")]
      : schedules
          .filter(({ shows }) => shows === "violation")
          .map((each) =>
            formatSchedule(interleaving, each.steps, formatHeading(interleaving, each)),
          );
  return `${[
    interleaving.properties.map((property) => formatProperty(property, interleaving)).join("\n"),
    explored === null ? formatReplayNote(interleaving) : formatExploration(explored),
    ...scheduleSections,
  ].join("\n\n")}\n`;
}

const verdictLabels = { holds: "holds", violated: "VIOLATED", inconclusive: "unknown" } as const;

function formatProperty(property: InterleavingProperty, { explored }: InterleavingResult): string {
  const { name, expect, moment, verdict, reason, interleavings } = property;
  const timing = moment === "end" ? `${expect} at the end` : expect;
  const countDetails = [];
  if (interleavings !== null && explored !== null && explored.interleavings !== null) {
    const countLabel = expect === "always" ? "broken by" : "reached by";
    countDetails.push(
      `${countLabel} ${formatThousands(interleavings)} of ${formatThousands(explored.interleavings)}`,
    );
  }
  const details = [...(reason === null ? [] : [reason]), ...countDetails];
  const suffix = details.length === 0 ? "" : ` (${details.join("; ")})`;
  return `${verdictLabels[verdict].padEnd(8)}  ${timing}: ${name}${suffix}`;
}

function formatExploration(explored: NonNullable<InterleavingResult["explored"]>): string {
  const { states, steps, interleavings, bound, reduction } = explored;
  const size = `${formatGroupedCount(states, "state")}, ${formatGroupedCount(steps, "step")} of at most ${formatThousands(bound)}`;
  const coverage =
    interleavings === null
      ? "The search stopped at --bound; raise it to decide the unknown properties."
      : `They cover all ${formatThousands(interleavings)} interleavings.`;
  return `Explored ${size}. ${coverage}\n${formatReduction(reduction)}`;
}

function formatReduction({
  components,
  symmetric,
}: NonNullable<InterleavingResult["explored"]>["reduction"]): string {
  const grouping =
    components === 1
      ? "All operations were explored together"
      : `Explored in ${components} independent groups`;
  const symmetry = symmetric.map((ids) => `${ids.join(", ")} are symmetric`).join("; ");
  return symmetry === "" ? `${grouping}.` : `${grouping}; ${symmetry}.`;
}

function formatReplayNote({ schedule }: InterleavingResult): string {
  return schedule.length === 0 ? "Nothing was explored." : "One schedule was replayed.";
}

function formatHeading(interleaving: InterleavingResult, schedule: InterleavingSchedule): string {
  const { property, preemptions, fewest, steps } = schedule;
  const minimality = fewest ? "the minimum" : "the fewest found";
  const preemptionText =
    preemptions === 0 ? "no preemptions" : formatGroupedCount(preemptions, "preemption");
  const isCheckedAtEnd = interleaving.properties.some(
    ({ name, moment }) => name === property && moment === "end",
  );
  const failureText = isCheckedAtEnd ? "fails at the end" : "is broken";
  return `How "${property}" ${failureText}: ${formatGroupedCount(steps.length, "step")}, ${preemptionText} (${minimality}).`;
}

function formatSchedule(
  { initial }: InterleavingResult,
  steps: readonly InterleavingStep[],
  heading: string,
): string {
  const width = String(steps.length).length;
  const lines = steps.map((step, index) => {
    const number = String(index + 1).padStart(width);
    return `  ${number}. ${formatStep(step)}\n  ${" ".repeat(width)}  ${formatState(step.state)}`;
  });
  return [heading, `  ${" ".repeat(width)}  ${formatState(initial)}`, ...lines].join("\n");
}

function formatStep({ operation, reads, writes, preempts, waiting }: InterleavingStep): string {
  const accesses = [
    ...reads.map(({ cell, value }) => `reads ${cell}: ${formatValue(value)}`),
    ...writes.map(({ cell, value }) => `writes ${cell}: ${formatValue(value)}`),
  ];
  const preemptionNote = preempts === null ? "" : `, preempting ${preempts},`;
  const waitingNote =
    waiting.length === 0
      ? ""
      : ` Meanwhile ${waiting.join(", ")} ${pluralize(waiting.length, "waits", "wait")}.`;
  return `${operation}${preemptionNote} ${accesses.length === 0 ? "touches no cell" : accesses.join(", ")}.${waitingNote}`;
}

function formatState(state: readonly CellValue[]): string {
  return state.map(({ cell, value }) => `${cell} = ${formatValue(value)}`).join("; ");
}

/** Renders a value, without the quotes that results put around integers. */
function formatValue(value: Json): string {
  return JSON.stringify(value).replaceAll(/"(-?\d+)"/g, "$1");
}

function formatGroupedCount(count: number, noun: string): string {
  return `${formatThousands(count)} ${pluralize(count, noun)}`;
}
