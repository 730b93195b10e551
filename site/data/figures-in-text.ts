import type { Language } from "../i18n/language.ts";
import { numberInWords } from "../i18n/number-in-words.ts";
import { grouped } from "../views/yen.ts";
import { fault } from "./fault.ts";
import { runNamed, shownRuns } from "./runs.ts";
import { shownFigure } from "./shown-figure.ts";

type FigureContext = { readonly language: Language; readonly where: string };

/**
 * Replaces `{name}` and `{name in words}` with the value of that figure. Stops the build if the figure or its
 * value is missing.
 */
export function withFigures(
  text: string,
  figures: Readonly<Record<string, string>>,
  { language, where }: FigureContext,
): string {
  return text.replace(/\{(\w+)( in words)?\}/g, (_, name: string, inWords: string, at: number) => {
    const [id = "", pointer = ""] = figures[name]?.split("#") ?? [];
    if (id === "") return fault(where, `figures has no "${name}"`);
    const kind = pointer.endsWith("/*") ? "count" : "number";
    const asked = { at: pointer.replace(/\/\*$/, ""), kind } as const;
    const figure =
      id === "manifest"
        ? String(shownRuns().filter(({ run }) => run.pages.includes(pointer.slice(1))).length)
        : shownFigure(runNamed(id, where).run, asked, { language, where }).text;
    // An amount stands without its sign: the sentence says who owes it.
    if (inWords === undefined) {
      return /^\D?\d+$/.test(figure) ? grouped(BigInt(figure.replace(/^\D/, ""))) : figure;
    }
    const words = numberInWords(Number(figure), language);
    return at === 0 ? words.slice(0, 1).toUpperCase() + words.slice(1) : words;
  });
}
