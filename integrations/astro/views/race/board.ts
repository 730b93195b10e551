import { getCommittedTables } from "@receipts/formats/solver/race-graph.ts";
import { element, type Markup } from "@receipts/markup/markup.ts";
import { renderReadSegment, traceRead } from "./carried-reads.ts";
import { getMaxStepsFrom, type PlayerState, type RaceView } from "./race-view.ts";
import {
  buildTimeline,
  formatWatchedValues,
  getParticipantStatuses,
  getStatementLabel,
  type ParticipantStatus,
  type StepBox,
  type TimelineStep,
} from "./timeline.ts";

/** Whether the player responds to the reader or is rendered for reading only. */
export type RenderMode = "interactive" | "static";

/** With more columns than this, the font must shrink so that words do not break. */
const fullSizeColumnsMax = 12;

/**
 * Renders the board: the participants (the racing transactions) and, beside them, a column for each step. A column
 * shows what each participant did, and below that the committed values. Future steps are empty columns, so that the
 * layout does not shift as they are filled. A static board, and one with a `prompt`, has the participants' names instead
 * of their buttons.
 */
export function renderBoard(playerState: PlayerState, mode: RenderMode, prompt?: Markup): Markup {
  const { view } = playerState;
  const { messages, names, watchedColumns } = view;
  const steps = buildTimeline(playerState);
  const statuses = getParticipantStatuses(playerState);
  const columns = getMaxStepsFrom(view, playerState.start);
  const hasButtons = mode === "interactive" && prompt === undefined;
  const remaining = columns - steps.length;
  const reads = names.map((name, participantIndex) =>
    traceRead(playerState, participantIndex).map(
      (segment) => segment && renderReadSegment(segment, view, name),
    ),
  );
  return [
    element(
      "div",
      {
        class: view.carriedColumn === undefined ? "players" : "players carrying",
        role: "group",
        "aria-label": hasButtons ? messages.choosePrompt : undefined,
      },
      prompt,
      statuses.map((participantStatus, participantIndex) =>
        hasButtons
          ? renderParticipant(playerState, participantStatus, participantIndex)
          : element("b", { class: `lane-name actor-${participantIndex}` }, names[participantIndex]),
      ),
      element(
        "p",
        { class: "watched" },
        element("b", {}, messages.committed),
        " ",
        watchedColumns.map(({ label }) => label).join(messages.listSeparator),
      ),
    ),
    element(
      "ol",
      {
        class: columns > fullSizeColumnsMax ? "turns many" : "turns",
        "aria-label": messages.steps,
      },
      steps.map((step, index) =>
        renderStepColumn(step, view, {
          reads: reads.map((segments) => segments[index]),
          isLast: index === steps.length - 1,
        }),
      ),
      Array.from({ length: remaining }, (_, index) =>
        renderFutureColumn(
          playerState,
          index === 0 && hasButtons ? statuses : [],
          steps.length + index === 0,
        ),
      ),
    ),
  ];
}

function renderParticipant(
  { view, state }: PlayerState,
  status: ParticipantStatus,
  participantIndex: number,
): Markup {
  const { messages, names } = view;
  const name = element("b", {}, names[participantIndex]);
  const command = `go ${participantIndex}`;
  const className = `go actor-${participantIndex}`;
  if (status.tag === "next") {
    const { statement } = status.step;
    const content = [
      name,
      `${messages.nameSeparator}${getStatementLabel(view, statement).next}`,
      " ",
      element("code", {}, view.formatSql?.(statement.text) ?? statement.text),
    ];
    return element("button", { type: "button", class: className, "data-does": command }, content);
  }
  const statusLabels = {
    blocked: messages.waiting,
    aborted: messages.wasAborted,
    done: messages.isDone,
  };
  const content = [name, `${messages.nameSeparator}${statusLabels[status.tag]}`];
  // A disabled button stays in place, so that it keeps the focus.
  return state.choices.length > 0
    ? element(
        "button",
        { type: "button", class: className, "data-does": command, "aria-disabled": "true" },
        content,
      )
    : element("p", { class: className }, content);
}

function renderStepColumn(
  { boxes, values, isChanged, isPointOfNoReturn }: TimelineStep,
  { names, messages }: RaceView,
  { reads, isLast }: { readonly reads: readonly Markup[]; readonly isLast: boolean },
): Markup {
  return element(
    "li",
    {
      class: ["turn", ...(isLast ? ["now"] : []), ...(isPointOfNoReturn ? ["late"] : [])].join(" "),
    },
    boxes.map((box, participantIndex) =>
      renderLane(
        participantIndex,
        box && renderBox(box, names[participantIndex] ?? ""),
        reads[participantIndex],
      ),
    ),
    isPointOfNoReturn
      ? element("span", { class: "too-late" }, messages.pointOfNoReturn)
      : undefined,
    renderWatchedValues(values, isChanged),
  );
}

function renderLane(participantIndex: number, ...content: readonly Markup[]): Markup {
  return element("span", { class: `lane actor-${participantIndex}` }, content);
}

function renderBox({ kind, text }: StepBox, name: string): Markup {
  return element(
    "span",
    { class: `box ${kind}` },
    element("span", { class: "visually-hidden" }, `${name}: `),
    text,
  );
}

function renderWatchedValues(values: readonly string[], isChanged: boolean): Markup {
  const isNegative = values.some((value) => value.startsWith("\u2212"));
  return element(
    "span",
    {
      class: ["values", ...(isChanged ? ["changed"] : []), ...(isNegative ? ["minus"] : [])].join(
        " ",
      ),
    },
    values.map((value) => [element("span", {}, value), " "]),
  );
}

/** Renders an empty column for a future step. The column of the very next step previews the possible moves. */
function renderFutureColumn(
  playerState: PlayerState,
  statuses: readonly ParticipantStatus[],
  isFirst: boolean,
): Markup {
  const { view } = playerState;
  const renderPreview = (
    participantStatus: ParticipantStatus | undefined,
    participantIndex: number,
  ): Markup =>
    participantStatus?.tag === "next"
      ? element(
          "span",
          { class: "box ghost", "data-does": `go ${participantIndex}` },
          `${getStatementLabel(view, participantStatus.step.statement).next}?`,
        )
      : undefined;
  return element(
    "li",
    { class: "turn ahead", "aria-hidden": "true" },
    view.race.transactions.map((_, participantIndex) =>
      renderLane(participantIndex, renderPreview(statuses[participantIndex], participantIndex)),
    ),
    isFirst
      ? renderWatchedValues(
          formatWatchedValues(
            view.watchedColumns,
            getCommittedTables(view.race, view.race.initial),
          ),
          false,
        )
      : undefined,
  );
}
