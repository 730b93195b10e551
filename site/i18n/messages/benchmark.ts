import type { Language } from "@receipts/formats/site/languages.ts";
import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/benchmark.ts";
import { withFallback } from "../fallback.ts";

export type { BenchmarkMessages } from "../en/benchmark.ts";

export const benchmarkMessages = withFallback(messages, importTranslations("benchmark"));

/** Translates a unit. */
export function translateUnit(unit: string, language: Language): string {
  return benchmarkMessages[language].unitNames[unit] ?? unit;
}
