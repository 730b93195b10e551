import type { Language } from "@receipts/formats/site/languages.ts";
import { locales } from "./en/locale.ts";

/** Formats a calendar date such as `2026-11-30` for readers, without using a clock, time zone or locale data. */
export function formatDate(date: string, language: Language): string {
  const [year, month, day] = date.split("-").map(Number);
  if (year === undefined || month === undefined || day === undefined) {
    throw new Error(`${date} is not a date like 2026-11-30`);
  }
  return locales[language].formatDate(year, month, day);
}

/** Spells out a small number. Larger numbers are returned as digits. */
export function spellNumber(number: number, language: Language): string {
  return locales[language].numberWords[number] ?? String(number);
}
