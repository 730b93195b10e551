import type { Language } from "@receipts/formats/site/languages.ts";
import {
  type ExplorerLabels,
  explorerMessages,
  getExplorerLabels,
} from "../../i18n/en/race-explorer.ts";
import { element, type Markup } from "../../markup/markup.ts";
import type { CompletedInterleaving, CompletedStep } from "./completed-interleavings.ts";

/** All interleavings of a race, and the index of the selected one. */
export type InterleavingView = {
  readonly language: Language;
  readonly run: string;
  readonly interleavings: readonly CompletedInterleaving[];
  readonly selectedIndex: number;
};

/**
 * The parts that change while the reader browses the interleavings: the lanes (`board`), the status (`says`), the
 * position label (`place`) and the overview (`strip`).
 */
export const explorerPartNames = ["board", "says", "place", "strip"] as const;

export function renderExplorerPart(
  part: (typeof explorerPartNames)[number],
  view: InterleavingView,
): Markup {
  const { language, interleavings, selectedIndex } = view;
  switch (part) {
    case "board":
      return renderBoard(view);
    case "says":
      return renderStatus(view);
    case "place":
      return explorerMessages[language].position(selectedIndex + 1, interleavings.length);
    case "strip":
      return renderStrip(interleavings, selectedIndex);
  }
}

function getSelected({ interleavings, selectedIndex }: InterleavingView): CompletedInterleaving {
  const interleaving = interleavings[selectedIndex];
  if (interleaving === undefined)
    throw new Error(`there is no order ${selectedIndex} among ${interleavings.length}`);
  return interleaving;
}

/** Renders a lane for each transaction and a column for each statement, in order of completion. */
function renderBoard(view: InterleavingView): Markup {
  const { language, run } = view;
  const messages = explorerMessages[language];
  const labels = getExplorerLabels(language, run);
  const { steps, isBroken } = getSelected(view);
  const highlightedStep = isBroken ? findStepToHighlight(labels, steps) : undefined;
  const stepCounts = labels.names.map(() => 0);
  return [
    element(
      "p",
      { class: "names", "aria-hidden": "true" },
      labels.names.map((name) => element("b", {}, name)),
    ),
    element(
      "ol",
      { class: "steps", "aria-label": messages.steps },
      steps.map((step) => {
        // A step's `who` is the index of the transaction that takes it.
        const count = stepCounts[step.participantIndex] ?? 0;
        stepCounts[step.participantIndex] = count + 1;
        const kind = step === highlightedStep ? "wrong" : getStepKind(step);
        const text =
          step === highlightedStep && labels.missedCommit !== undefined
            ? labels.missedCommit(getSerialIds(labels, steps)[step.participantIndex] ?? "")
            : describeStep(labels, step, messages.stepSeparator);
        const box = element(
          "span",
          { class: `box ${kind}`, "data-step": `${step.participantIndex}-${count}` },
          element("span", { class: "visually-hidden" }, `${labels.names[step.participantIndex]}: `),
          text,
        );
        const waits = element(
          "span",
          { class: "box waits", "aria-hidden": "true" },
          messages.blocked,
        );
        return element(
          "li",
          {},
          labels.names.map((_, lane) => {
            const isWaiting = lane !== step.participantIndex && step.waiting.includes(lane);
            return element(
              "span",
              { class: "lane" },
              lane === step.participantIndex ? box : undefined,
              isWaiting ? waits : undefined,
            );
          }),
        );
      }),
    ),
  ];
}

/**
 * Returns the step to highlight in a failing interleaving: the outbox relay's delivery, or the commit that the relay
 * misses.
 */
function findStepToHighlight(
  labels: ExplorerLabels,
  steps: readonly CompletedStep[],
): CompletedStep | undefined {
  const isCommit = ({ statement }: CompletedStep) => /^commit/i.test(statement.text);
  return steps.findLast((step) => isCommit(step) === (labels.missedCommit !== undefined));
}

function getStepKind({ statement: { text } }: CompletedStep): string {
  if (/^commit/i.test(text)) return "ends";
  return /^(?:insert|update|delete)/i.test(text) ? "writes" : "plain";
}

function describeStep(labels: ExplorerLabels, step: CompletedStep, separator: string): string {
  const label = labels.statements.find(({ prefix }) => step.statement.text.startsWith(prefix));
  if (label === undefined) throw new Error(`no words for ${step.statement.text}`);
  const values = getResultValues(step).map((value) => labels.values?.[value] ?? value);
  const isEmptyResult =
    label.done.includes("#") || label.done !== label.noRows ? values.length === 0 : false;
  return isEmptyResult ? label.noRows : label.done.replace("#", values.join(separator));
}

function getResultValues(step: CompletedStep): readonly string[] {
  const answer = step.responses.find(
    ({ participantIndex }) => participantIndex === step.participantIndex,
  )?.response;
  const rows = answer !== undefined && "done" in answer ? (answer.rows ?? []) : [];
  return rows.flat().filter((value) => typeof value === "string");
}

/** Returns the serial ID that each transaction took from the sequence. */
function getSerialIds(labels: ExplorerLabels, steps: readonly CompletedStep[]): readonly string[] {
  return labels.names.map((_, lane) => {
    const values = steps
      .filter(({ participantIndex }) => participantIndex === lane)
      .flatMap(getResultValues);
    return values.find((value) => /^\d+$/.test(value)) ?? "";
  });
}

function renderStatus(view: InterleavingView): Markup {
  const { language, run } = view;
  const messages = explorerMessages[language];
  const labels = getExplorerLabels(language, run);
  const { steps, isBroken } = getSelected(view);
  const separator = messages.sentenceSeparator;
  if (isBroken) {
    // Omit the last transaction, which is the relay, because only the writers' IDs explain the failure.
    const writerIds = getSerialIds(labels, steps).slice(0, -1);
    return [
      element("strong", { class: "mark bad" }, labels.failureVerdict),
      separator,
      labels.explainFailure(writerIds),
    ];
  }
  const delivered = steps.at(-1)?.committed.find(({ name }) => name.endsWith("delivered"));
  const count = Math.min(2, delivered?.rows.length ?? 0);
  return [
    element("strong", { class: "mark good" }, messages.correct),
    separator,
    messages.passed[count],
  ];
}

/** Renders a square for each interleaving. Failing ones are red, and the selected one, if any, is outlined. */
export function renderStrip(
  interleavings: readonly CompletedInterleaving[],
  selectedIndex?: number,
): Markup {
  const getSquarePaths = (isBroken: boolean) =>
    interleavings.flatMap((interleaving, index) =>
      interleaving.isBroken === isBroken ? [`M${index * 10 + 1} 3h8v14h-8z`] : [],
    );
  return element(
    "svg",
    {
      viewBox: `0 0 ${interleavings.length * 10} 20`,
      preserveAspectRatio: "none",
      "aria-hidden": "true",
    },
    element("path", { class: "all", d: getSquarePaths(false).join("") }),
    element("path", { class: "bad", d: getSquarePaths(true).join("") }),
    selectedIndex === undefined
      ? undefined
      : element("path", {
          class: interleavings[selectedIndex]?.isBroken === true ? "now bad" : "now",
          d: `M${selectedIndex * 10 + 1} 0h8v20h-8z`,
        }),
  );
}
