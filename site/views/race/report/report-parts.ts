import type { RaceEnd } from "@receipts/formats/solver/race.ts";
import type { RaceReport, ReportedPass } from "@receipts/formats/solver/race-report.ts";
import { isBroken } from "@receipts/formats/solver/race-walk.ts";
import { raceWords } from "../../../i18n/race-words.ts";
import { element, type Markup, mark } from "../../../markup/markup.ts";
import { boardOf } from "../board.ts";
import { control } from "../controls.ts";
import { logOf } from "../log.ts";
import { saysOf } from "../sentences.ts";
import { levelAt, type Moment } from "../shown-race.ts";
import { waysOf } from "../ways.ts";
import { stepOf, tablesOf, varies } from "./step.ts";

/** Renders the frame of a report's player, with an empty element for each part. */
export function reportFrame({ passes, opening }: RaceReport): Markup {
  const part = (tag: string, name: string, role?: string) =>
    element(tag, { class: name, "data-part": name, role });
  const choice = ({ label }: ReportedPass, value: number) => {
    const radio = { type: "radio", name: "level", "data-does": "level", value };
    return element("label", {}, element("input", { ...radio, checked: value === opening }), label);
  };
  const legend = element("legend", {}, raceWords.en.levels);
  return element(
    "div",
    { class: "played" },
    element("h2", {}, "Interleavings"),
    element("fieldset", { class: "levels" }, legend, passes.map(choice)),
    part("p", "fact"),
    part("div", "controls"),
    part("div", "board"),
    part("p", "says", "status"),
    element("div", { class: "details" }, part("div", "step"), part("div", "tables")),
    part("div", "ways"),
    element(
      "details",
      { class: "log" },
      element("summary", {}, raceWords.en.log),
      element("div", { "data-part": "log" }),
    ),
  );
}

/** Renders the parts. The nodes of a level without counts lack orders, so nothing is counted from them. */
export function reportParts(
  moment: Moment,
  { kind, verdict, failure }: ReportedPass,
): readonly (readonly [string, Markup])[] {
  const { shown, state, next } = moment;
  const isCounted = levelAt(shown.race, state.level).orders !== null;
  const isStart = state.choices.length === 0;
  const controls = [
    control("again", shown.words.again, isStart),
    control("undo", "Previous step", isStart),
    control("next", "Next step", next.length === 0),
    control(
      "clearest",
      failure ? shown.words.clearest : shown.words.example,
      isStart && next.length === 0,
    ),
  ];
  return [
    ["fact", mark(kind, verdict)],
    ["controls", controls],
    ["board", boardOf(isCounted ? moment : uncounted(moment), "played")],
    ["says", statusOf(moment, isCounted)],
    ["step", stepOf(moment)],
    ["tables", tablesOf(moment)],
    ["ways", isCounted ? waysOf(moment, "played") : undefined],
    ["log", logOf(moment, varies)],
  ];
}

/** Adapts the words to a level without counts, where a call that has no next turn may not be done. */
function uncounted(moment: Moment): Moment {
  const { shown, node } = moment;
  if (!Array.isArray(shown.race.nodes[node])) return moment;
  const unknown = "has no recorded next step";
  const words = { ...shown.words, isDone: unknown, wasRefused: unknown };
  return { ...moment, shown: { ...shown, words } };
}

function statusOf(moment: Moment, isCounted: boolean): Markup {
  const node = moment.shown.race.nodes[moment.node];
  if (node !== undefined && !Array.isArray(node)) return endingOf(moment, node, isCounted);
  if (isCounted) return saysOf(moment);
  if (moment.next.length > 0) return "The search is incomplete. Only recorded steps can be chosen.";
  return moment.turns.length === 0
    ? "No interleaving was recorded."
    : "The search did not continue from here.";
}

function endingOf({ shown: { race, words } }: Moment, end: RaceEnd, isCounted: boolean): Markup {
  const rules = end.broken.map((rule) => words.broken(race.rules[rule]?.name ?? ""));
  const calls = end.ends.flatMap((how, who) => {
    const name = race.transactions[who] ?? "";
    if (how === "ok") return [];
    if (how === "waits") return [words.stuck(name)];
    const meaning = Object.hasOwn(words.refusals, how) ? ` (${words.refusals[how]})` : "";
    return [`${name} ended with ${how}${meaning}.`];
  });
  const kept = isCounted
    ? mark("good", "This interleaving breaks no rule.")
    : mark("unknown", "This interleaving breaks no rule, but the search is incomplete.");
  const verdict = isBroken(end) ? mark("bad", "This interleaving fails.") : kept;
  return [verdict, " ", [...rules, ...calls].join(" ")];
}
