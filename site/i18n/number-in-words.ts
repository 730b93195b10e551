import type { Language } from "./language.ts";

const english = [
  "none",
  "one",
  "two",
  "three",
  "four",
  "five",
  "six",
  "seven",
  "eight",
  "nine",
  "ten",
];

/** Formats a small number as it is written in a sentence; Japanese keeps its digits. */
export function spellNumber(number: number, language: Language): string {
  return (language === "en" ? english[number] : undefined) ?? String(number);
}
