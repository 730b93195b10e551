import { element, type Markup } from "../../markup/markup.ts";
import type { Use } from "./board.ts";
import { standings } from "./course.ts";
import { leftAt, levelAt, type Moment, type ShownRace } from "./shown-race.ts";

/** Reports how many orders break the rule, with links to those numbers in the result. */
export function factOf({ shown, state }: Moment, use: Use): Markup {
  const { words, race, story } = shown;
  const { orders, broken, outcomes } = levelAt(race, state.level);
  if (orders === null || broken === null) return undefined;
  const all = figure(shown, `/levels/${state.level}/orders`, orders);
  const [failing, kept] = [BigInt(broken), BigInt(orders) - BigInt(broken)];
  const strong = (parts: readonly Markup[]) => element("b", {}, ...parts);
  if (failing > 0n) {
    const some = figure(shown, `/levels/${state.level}/broken`, broken);
    const { one, many } = story.failing;
    const isFew = use === "played" && kept > 0n && kept < 10n;
    return [
      strong(words.someFail<Markup>(some, all, failing === 1n ? one : many)),
      isFew ? [words.space, words.findKept(kept)] : undefined,
    ];
  }
  const refused = outcomes
    .filter(({ ends }) => ends.some((end) => end !== "ok"))
    .reduce((sum, outcome) => sum + BigInt(outcome.orders ?? 0), 0n);
  return [
    strong(words.noneFails<Markup>(all, story.failing.one)),
    refused > 0n ? [words.space, words.someRefused(refused)] : undefined,
  ];
}

function figure({ document }: ShownRace, at: string, text: string): Markup {
  return element("a", { class: "figure", href: `${document}${at}` }, text);
}

/** Reports which outcomes are still possible after the last turn. */
export function saysOf(moment: Moment): Markup {
  const { shown, turns, next } = moment;
  if (next.length === 0) return endingOf(moment);
  const { words, names, story } = shown;
  if (turns.length === 0) return words.press(next.map(({ who }) => names[who] ?? ""));
  const waiting = standings(moment).flatMap(({ tag }, who) => (tag === "waits" ? [who] : []));
  const waits = waiting.map((who) => `${words.waitsFor(names[who] ?? "")}${words.space}`);
  const { all, broken } = leftAt(shown, moment.node);
  if (broken === all) {
    return [
      mark("bad", words.tooLate),
      words.space,
      ...waits,
      words.allLeftFail(all, story.failing),
    ];
  }
  if (broken === 0n) {
    return [mark("good", words.safe), words.space, ...waits, words.noneLeftFails(story.failing)];
  }
  return [...waits, words.someLeftFail(broken, all, story.failing)];
}

function endingOf(moment: Moment): Markup {
  const { shown, turns, node } = moment;
  const { words, names, story, race } = shown;
  const isBroken = leftAt(shown, node).broken > 0n;
  const refusals = turns.flatMap(({ answers }) =>
    answers.flatMap(({ who, answer }) =>
      "refused" in answer
        ? [
            words.refused(
              names[who] ?? "",
              words.refusals[answer.refused] ?? words.otherRefusal,
              answer.refused,
            ),
          ]
        : [],
    ),
  );
  const end = race.nodes[node];
  const ends = end === undefined || Array.isArray(end) ? [] : end.ends;
  const stuck = ends.flatMap((how, who) =>
    how === "waits" ? [words.stuck(names[who] ?? "")] : [],
  );
  const further = [...refusals, ...stuck];
  return [
    isBroken ? mark("bad", story.broken) : mark("good", story.kept),
    words.space,
    (further.length === 0 ? [words.noError] : further).join(words.space),
  ];
}

function mark(verdict: "good" | "bad", text: string): Markup {
  return element("strong", { class: `mark ${verdict}` }, text);
}
