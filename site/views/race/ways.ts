import type { Race } from "@receipts/formats/solver/race.ts";
import { isBroken } from "@receipts/formats/solver/race-walk.ts";
import { element, type Markup } from "../../markup/markup.ts";
import type { Use } from "./board.ts";
import type { Choices } from "./orders.ts";
import { leftAt, longestFrom, type Moment, type ShownRace } from "./shown-race.ts";

/** Up to this count each order gets a thumbnail. More orders share one strip. */
const picturesMax = 40n;
/** More orders than this are not drawn at all. */
const stripMax = 5000n;

/** Renders all orders of the level: a picture for each, or a strip to drag through. */
export function waysOf(moment: Moment, use: Use): Markup {
  const { all } = leftAt(moment.shown, moment.start);
  if (all > stripMax) return undefined;
  return all > picturesMax ? strip(moment, all, use) : pictures(moment, all, use);
}

function pictures(moment: Moment, all: bigint, use: Use): Markup {
  const { shown, state, start } = moment;
  const isOpen = use === "read" || state.isRevealed;
  const reveal = element(
    "button",
    { type: "button", class: "plain", "data-does": "reveal" },
    shown.words.reveal,
  );
  const ways = endingsFrom(shown.race, start).map((isBroken, number) => {
    const isKnown = isOpen || state.tried.has(BigInt(number));
    return way(moment, { number, use, ending: isKnown ? isBroken : undefined });
  });
  return [
    element("p", {}, picturesTitle(moment, String(all), isOpen), ...(isOpen ? [] : [" ", reveal])),
    element("ol", {}, ways),
  ];
}

function picturesTitle({ shown, state }: Moment, all: string, isOpen: boolean): string {
  const { words } = shown;
  if (isOpen) return words.endings(all);
  return state.tried.size === 0 ? words.untried(all) : words.tried(state.tried.size, all);
}

type Way = {
  readonly number: number;
  readonly use: Use;
  /** Whether it breaks a rule; `undefined` where the reader has not seen its end. */
  readonly ending: boolean | undefined;
};

function way(moment: Moment, { number, use, ending }: Way): Markup {
  const { shown, state, start, orders, next } = moment;
  const order = orders.orderAt(BigInt(number));
  const [kind, sign, ended] = endingWords(shown, ending);
  const size = { rows: shown.names.length, columns: longestFrom(shown, start) };
  const drawn = [picture(order, size), element("span", {}, sign)];
  const label = shown.words.way(String(number + 1), ended);
  if (use === "read") return element("li", { class: `way ${kind}`, "aria-label": label }, drawn);
  const hasBegun = state.choices.every((who, turn) => order[turn] === who);
  const attributes = {
    type: "button",
    // Dim the orders that are no longer reachable, until the current one is complete.
    class: `way ${kind}${!hasBegun && next.length > 0 ? " out" : ""}`,
    "data-does": `order ${number}`,
    "aria-label": label,
    "aria-current": hasBegun && state.choices.length === order.length && "true",
  };
  return element("li", {}, element("button", attributes, drawn));
}

function endingWords(
  { words, story }: ShownRace,
  ending: boolean | undefined,
): readonly [string, string, string] {
  if (ending === undefined) return ["untried", "?", words.notTried];
  return ending ? ["bad", "✕", story.broken] : ["good", "●", story.kept];
}

type Size = { readonly rows: number; readonly columns: number };

/** Draws an order as a square for each turn, in the row of its transaction. */
function picture(order: Choices, { rows, columns }: Size): Markup {
  const squares = order.map((who, turn) => `M${turn * 8} ${who * 8}h7v7h-7z`).join("");
  return element(
    "svg",
    { viewBox: `0 0 ${columns * 8 - 1} ${rows * 8 - 1}`, "aria-hidden": "true" },
    element("path", { d: squares }),
  );
}

function strip(moment: Moment, all: bigint, use: Use): Markup {
  const { shown, state, start, orders } = moment;
  const { words } = shown;
  const ends = endingsFrom(shown.race, start);
  const bars = ends.flatMap((broken, at) => (broken ? [`M${at} 0h1v10h-1z`] : [])).join("");
  const title = words.slider(String(all), ends.includes(true));
  const now = Number(orders.firstWith(state.choices));
  return [
    element("p", {}, title),
    element(
      "svg",
      {
        class: "strip",
        viewBox: `0 0 ${ends.length} 10`,
        preserveAspectRatio: "none",
        "aria-hidden": "true",
      },
      element("path", { class: "all", d: `M0 0h${ends.length}v10h-${ends.length}z` }),
      element("path", { class: "bad", d: bars }),
    ),
    use === "read"
      ? undefined
      : element("input", {
          type: "range",
          min: "0",
          max: String(ends.length - 1),
          value: String(now),
          "data-does": "order",
          "aria-label": title,
        }),
  ];
}

/** Returns, for each order that continues from a node, whether it breaks a rule. */
function endingsFrom({ nodes }: Race, start: number): readonly boolean[] {
  const known = new Map<number, readonly boolean[]>();
  const from = (at: number): readonly boolean[] => {
    const found = known.get(at);
    if (found !== undefined) return found;
    const node = nodes[at];
    if (node === undefined) throw new Error(`a race has no node ${at}`);
    const ends = Array.isArray(node)
      ? node.flatMap(([, , , , next]) => from(next))
      : [isBroken(node)];
    known.set(at, ends);
    return ends;
  };
  return from(start);
}
