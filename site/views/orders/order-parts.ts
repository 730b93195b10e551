import type { Language } from "../../i18n/language.ts";
import { type OrderStory, orderStory, orderWords } from "../../i18n/order-words.ts";
import { element, type Markup } from "../../markup/markup.ts";
import type { FinishedOrder, FinishedStep } from "./finished-orders.ts";

/** All orders of a race, and the one that is looked at. */
export type ShownOrder = {
  readonly language: Language;
  readonly run: string;
  readonly orders: readonly FinishedOrder[];
  readonly at: number;
};

/** The parts that change while a reader goes through the orders. */
export const orderPartNames = ["board", "says", "place", "strip"] as const;

export function orderPart(part: (typeof orderPartNames)[number], shown: ShownOrder): Markup {
  const { language, orders, at } = shown;
  switch (part) {
    case "board":
      return board(shown);
    case "says":
      return says(shown);
    case "place":
      return orderWords[language].place(at + 1, orders.length);
    case "strip":
      return strip(orders, at);
  }
}

function orderAt({ orders, at }: ShownOrder): FinishedOrder {
  const order = orders[at];
  if (order === undefined) throw new Error(`there is no order ${at} among ${orders.length}`);
  return order;
}

/** Renders a lane for each transaction; a column for each statement, in the order in which they ended. */
function board(shown: ShownOrder): Markup {
  const { language, run } = shown;
  const words = orderWords[language];
  const story = orderStory(language, run);
  const { steps, isBroken } = orderAt(shown);
  const wrong = isBroken ? wrongStep(story, steps) : undefined;
  const counts = story.names.map(() => 0);
  return [
    element(
      "p",
      { class: "names", "aria-hidden": "true" },
      story.names.map((name) => element("b", {}, name)),
    ),
    element(
      "ol",
      { class: "steps", "aria-label": words.steps },
      steps.map((step) => {
        const count = counts[step.who] ?? 0;
        counts[step.who] = count + 1;
        const kind = step === wrong ? "wrong" : kindOf(step);
        const text =
          step === wrong && story.missed !== undefined
            ? story.missed(numbersOf(story, steps)[step.who] ?? "")
            : textOf(story, step, words.next);
        const box = element(
          "span",
          { class: `box ${kind}`, "data-step": `${step.who}-${count}` },
          element("span", { class: "visually-hidden" }, `${story.names[step.who]}: `),
          text,
        );
        const waits = element(
          "span",
          { class: "box waits", "aria-hidden": "true" },
          words.mustWait,
        );
        return element(
          "li",
          {},
          story.names.map((_, lane) => {
            const isWaiting = lane !== step.who && step.waiting.includes(lane);
            return element(
              "span",
              { class: "lane" },
              lane === step.who ? box : undefined,
              isWaiting ? waits : undefined,
            );
          }),
        );
      }),
    ),
  ];
}

/** Returns the step to highlight in a failing order: the relay's delivery, or the commit that it misses. */
function wrongStep(story: OrderStory, steps: readonly FinishedStep[]): FinishedStep | undefined {
  const isCommit = ({ statement }: FinishedStep) => /^commit/i.test(statement.text);
  return steps.findLast((step) => isCommit(step) === (story.missed !== undefined));
}

function kindOf({ statement: { text } }: FinishedStep): string {
  if (/^commit/i.test(text)) return "writes";
  return /^insert into delivered/i.test(text) ? "ends" : "plain";
}

function textOf(story: OrderStory, step: FinishedStep, next: string): string {
  const deed = story.deeds.find(({ starts }) => step.statement.text.startsWith(starts));
  if (deed === undefined) throw new Error(`no words for ${step.statement.text}`);
  const values = valuesOf(step).map((value) => story.values?.[value] ?? value);
  const isNothing =
    deed.did.includes("#") || deed.did !== deed.nothing ? values.length === 0 : false;
  return isNothing ? deed.nothing : deed.did.replace("#", values.join(next));
}

function valuesOf(step: FinishedStep): readonly string[] {
  const answer = step.answers.find(({ who }) => who === step.who)?.answer;
  const rows = answer !== undefined && "done" in answer ? (answer.rows ?? []) : [];
  return rows.flat().filter((value) => typeof value === "string");
}

/** Returns the number that each transaction drew. */
function numbersOf(story: OrderStory, steps: readonly FinishedStep[]): readonly string[] {
  return story.names.map((_, lane) => {
    const values = steps.filter(({ who }) => who === lane).flatMap(valuesOf);
    return values.find((value) => /^\d+$/.test(value)) ?? "";
  });
}

function says(shown: ShownOrder): Markup {
  const { language, run } = shown;
  const words = orderWords[language];
  const story = orderStory(language, run);
  const { steps, isBroken } = orderAt(shown);
  const space = language === "ja" ? "" : " ";
  if (isBroken) {
    // Omit the relay's number: only the writers' numbers explain the failure.
    const numbers = numbersOf(story, steps).slice(0, -1);
    return [element("strong", { class: "mark bad" }, story.broken), space, story.why(numbers)];
  }
  const delivered = steps.at(-1)?.committed.find(({ name }) => name.endsWith("delivered"));
  const count = Math.min(2, delivered?.rows.length ?? 0);
  return [element("strong", { class: "mark good" }, words.right), space, words.kept[count]];
}

/** Renders a square for each order, the failing ones red, the one that is looked at framed. */
function strip(orders: readonly FinishedOrder[], at: number): Markup {
  const squares = (isBroken: boolean) =>
    orders.flatMap((order, place) =>
      order.isBroken === isBroken ? [`M${place * 10 + 1} 3h8v14h-8z`] : [],
    );
  return element(
    "svg",
    {
      viewBox: `0 0 ${orders.length * 10} 20`,
      preserveAspectRatio: "none",
      "aria-hidden": "true",
    },
    element("path", { class: "all", d: squares(false).join("") }),
    element("path", { class: "bad", d: squares(true).join("") }),
    element("path", {
      class: orders[at]?.isBroken === true ? "now bad" : "now",
      d: `M${at * 10 + 1} 0h8v20h-8z`,
    }),
  );
}
