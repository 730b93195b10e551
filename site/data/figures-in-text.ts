import type { Language } from "@receipts/formats/site/languages.ts";
import type { Attributes } from "@receipts/markup/markup.ts";
import { spellNumber } from "../i18n/format.ts";
import { failBuild } from "./fail-build.ts";
import { loadFigure } from "./figure-view.ts";

type FigureContext = { readonly language: Language; readonly where: string };

/** A piece of text. A figure has the attributes that let an audit check it. */
export type TextPart = { readonly text: string; readonly attributes?: Attributes };

/**
 * Replaces each `{name}` placeholder with the value that `figures[name]` points to in a run's output, and each `{name
 * in words}` with that value spelled out. Fails the build if the name or its value is missing.
 */
export function interpolateFigures(
  text: string,
  figures: Readonly<Record<string, string>>,
  context: FigureContext,
): readonly TextPart[] {
  const pieces = text.split(/\{(\w+(?: in words)?)\}/);
  return pieces.map((piece, index) => {
    if (index % 2 === 0) return { text: piece };
    const name = piece.replace(" in words", "");
    const figure = loadReference(
      figures[name] ?? failBuild(context.where, `figures has no "${name}"`),
      context,
    );
    if (name === piece) return figure;
    const spelled = spellNumber(Number(figure.text.replaceAll(",", "")), context.language);
    const isFirst = index === 1 && pieces[0] === "";
    return { text: isFirst ? spelled.slice(0, 1).toUpperCase() + spelled.slice(1) : spelled };
  });
}

function loadReference(reference: string, { language, where }: FigureContext): TextPart {
  const [id = "", pointer = ""] = reference.split("#");
  const kind = pointer.endsWith("/*") ? "count" : "number";
  const load = (format?: Intl.NumberFormatOptions) =>
    loadFigure(id, { at: pointer.replace(/\/\*$/, ""), kind, format }, language, where);
  const figure = load();
  // Negative values are amounts owed. Their sign is dropped, because the surrounding sentence says who owes them.
  const { text, attributes } = /^\u2212[\d,]+$/.test(figure.text)
    ? load({ signDisplay: "never" })
    : figure;
  return { text, attributes };
}
