import { committedTables } from "@receipts/formats/solver/race-walk.ts";
import { element, type Markup } from "../../markup/markup.ts";
import {
  type Box,
  courseOf,
  type Drawn,
  type Standing,
  standings,
  valuesIn,
  wordsFor,
} from "./course.ts";
import { longestFrom, type Moment, type ShownRace } from "./shown-race.ts";

/** Whether the picture is interactive or static. */
export type Use = "played" | "read";

/** With more columns than this, a word needs smaller letters to stay whole. */
const columnsMax = 12;

/**
 * Renders the players, and beside them a column for each turn: what each did, and below it what others see.
 * The turns to come are empty columns, so that nothing moves when they fill.
 */
export function boardOf(moment: Moment, use: Use): Markup {
  const { shown } = moment;
  const { words, names, watched } = shown;
  const drawn = courseOf(moment);
  const standing = standings(moment);
  const columns = longestFrom(shown, moment.start);
  const ahead = columns - drawn.length;
  return [
    element(
      "div",
      {
        class: "players",
        role: "group",
        "aria-label": use === "played" ? words.players : undefined,
      },
      standing.map((it, who) => player(moment, it, who, use)),
      element(
        "p",
        { class: "watched" },
        element("b", {}, words.committed),
        " ",
        watched.map(({ label }) => label).join(words.comma),
      ),
    ),
    element(
      "ol",
      { class: columns > columnsMax ? "turns many" : "turns", "aria-label": words.turns },
      drawn.map((turn, at) => turnColumn(turn, names, { words, isLast: at === drawn.length - 1 })),
      Array.from({ length: ahead }, (_, at) =>
        aheadColumn(moment, at === 0 && use === "played" ? standing : [], drawn.length + at === 0),
      ),
    ),
  ];
}

function player({ shown, state }: Moment, standing: Standing, who: number, use: Use): Markup {
  const { words, names } = shown;
  const name = element("b", {}, names[who]);
  const does = `go ${who}`;
  if (standing.tag === "next") {
    const { statement } = standing.turn;
    const says = [
      name,
      `${words.afterName}${wordsFor(shown, statement).next}`,
      " ",
      element("code", {}, statement.text),
    ];
    return use === "played"
      ? element("button", { type: "button", class: "go", "data-does": does }, says)
      : element("p", { class: "go" }, says);
  }
  const told = { waits: words.waiting, refused: words.wasRefused, done: words.isDone };
  const says = [name, `${words.afterName}${told[standing.tag]}`];
  // A disabled button stays in place, so that it keeps the focus.
  return use === "played" && state.choices.length > 0
    ? element(
        "button",
        { type: "button", class: "go", "data-does": does, "aria-disabled": "true" },
        says,
      )
    : element("p", { class: "go" }, says);
}

function turnColumn(
  { boxes, values, isChanged, isLate }: Drawn,
  names: readonly string[],
  { words, isLast }: { readonly words: ShownRace["words"]; readonly isLast: boolean },
): Markup {
  return element(
    "li",
    { class: ["turn", ...(isLast ? ["now"] : []), ...(isLate ? ["late"] : [])].join(" ") },
    boxes.map((box, who) => boxIn(box, names[who] ?? "")),
    isLate ? element("span", { class: "too-late" }, words.late) : undefined,
    valuesBelow(values, isChanged),
  );
}

function boxIn(box: Box | undefined, name: string): Markup {
  if (box === undefined) return element("span", { class: "lane" });
  return element(
    "span",
    { class: "lane" },
    element(
      "span",
      { class: `box ${box.kind}` },
      element("span", { class: "visually-hidden" }, `${name}: `),
      box.says,
    ),
  );
}

function valuesBelow(values: readonly string[], isChanged: boolean): Markup {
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

/** Renders an empty column for a future turn. The next one previews the possible moves. */
function aheadColumn(moment: Moment, standing: readonly Standing[], isFirst: boolean): Markup {
  const { shown } = moment;
  const ghost = (it: Standing | undefined, who: number): Markup =>
    it?.tag === "next"
      ? element(
          "span",
          { class: "box ghost", "data-does": `go ${who}` },
          `${wordsFor(shown, it.turn.statement).next}?`,
        )
      : undefined;
  return element(
    "li",
    { class: "turn ahead", "aria-hidden": "true" },
    shown.race.transactions.map((_, who) =>
      element("span", { class: "lane" }, ghost(standing[who], who)),
    ),
    isFirst
      ? valuesBelow(valuesIn(shown.watched, committedTables(shown.race, shown.race.initial)), false)
      : undefined,
  );
}
