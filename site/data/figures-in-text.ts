import type { Language } from "@receipts/formats/site/languages.ts";
import { spellNumber } from "../i18n/messages/locale.ts";
import { failBuild } from "./fail-build.ts";
import { loadFigure } from "./figure-view.ts";
import { getRun, getRuns } from "./runs.ts";

type FigureContext = { readonly language: Language; readonly where: string };

/**
 * Replaces each `{name}` placeholder with the value that `figures[name]` points to in a run's output, and each `{name
 * in words}` with that value spelled out. Fails the build if the name or its value is missing.
 */
export function interpolateFigures(
  text: string,
  figures: Readonly<Record<string, string>>,
  { language, where: location }: FigureContext,
): string {
  return text.replace(
    /\{(\w+)( in words)?\}/g,
    (_, name: string, inWords: string, offset: number) => {
      const [id = "", pointer = ""] = figures[name]?.split("#") ?? [];
      if (id === "") return failBuild(location, `figures has no "${name}"`);
      const kind = pointer.endsWith("/*") ? "count" : "number";
      const request = { at: pointer.replace(/\/\*$/, ""), kind } as const;
      const figure =
        id === "manifest"
          ? String(getRuns().filter(({ run }) => run.pages.includes(pointer.slice(1))).length)
          : loadFigure(getRun(id, location).run, request, { language, where: location }).text;
      // Negative values are amounts owed. Their sign is dropped, because the surrounding sentence says who owes them.
      if (inWords === undefined) return figure.replace(/^\u2212(?=[\d,]+$)/, "");
      const spelled = spellNumber(Number(figure.replaceAll(",", "")), language);
      return offset === 0 ? spelled.slice(0, 1).toUpperCase() + spelled.slice(1) : spelled;
    },
  );
}
