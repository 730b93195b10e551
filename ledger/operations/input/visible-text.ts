import { labelSchema } from "@receipts/formats/ledger/events.ts";
import { success } from "@receipts/formats/result.ts";
import { quoteInput } from "@receipts/formats/text/quote-input.ts";
import { apiFailure, type OperationResult } from "../base/result.ts";
import type { NamedEntity } from "./find-name.ts";

// These rules apply to new input only. Stored events may have any label, and must stay readable.

/** Trims and validates a new title. */
export function parseTitle(title: string): OperationResult<string> {
  const text = title.trim();
  if (labelSchema.safeParse(text).success && isVisible(text)) return success(text);
  return apiFailure(
    "title",
    "a title must be one line of 1 to 200 characters, of which one is visible",
    title,
  );
}

/** Trims and validates the name of a group or a member, which may exist already. */
export function parseName(input: string): OperationResult<string> {
  const name = input.trim().normalize();
  return labelSchema.safeParse(name).success ? success(name) : nameFailure(input);
}

/** Rejects a new name that cannot be seen, or cannot be told from one of the others. */
export function checkNewName(
  name: string,
  others: readonly Pick<NamedEntity, "name">[],
): OperationResult<never> | undefined {
  return checkNewNames([name], others);
}

/** Calls `checkNewName` for each name, which must also differ from those before it. */
export function checkNewNames(
  names: readonly string[],
  others: readonly Pick<NamedEntity, "name">[],
): OperationResult<never> | undefined {
  const taken = new Map(others.map(({ name }) => [getAppearance(name), name]));
  for (const name of names) {
    if (!isVisible(name)) return nameFailure(name);
    const other = taken.get(getAppearance(name));
    if (other !== undefined) {
      const message = `${quoteInput(name)} looks like the name ${quoteInput(other)}: use that name, or one that visibly differs`;
      return apiFailure("name_taken", message, name);
    }
    taken.set(getAppearance(name), name);
  }
  return undefined;
}

export function isVisible(text: string): boolean {
  return /\P{M}/u.test(removeInvisible(text));
}

/** Removes the characters that are not drawn, and turns each run of blank ones into a space. */
export function removeInvisible(text: string): string {
  return text
    .replaceAll(/[\p{Default_Ignorable_Code_Point}\p{Cf}]/gu, "")
    .replaceAll(/[\s\u2800]+/g, " ")
    .trim();
}

/** The Cyrillic and Greek letters that are drawn like a Latin one, and those Latin letters. */
const [lookalikes, latinLetters] = [
  "АВЕЅІЈКМНОРСТХаеѕіјорсхуΑΒΕΖΗΙΚΜΝΟΡΤΥΧο",
  "ABESIJKMHOPCTXaesijopcxyABEZHIKMNOPTYXo",
];

function getAppearance(name: string): string {
  const letters = [...removeInvisible(name).normalize("NFKD")];
  return letters
    .map((letter) => latinLetters[lookalikes.indexOf(letter)] ?? letter)
    .join("")
    .toLowerCase();
}

function nameFailure(input: string): OperationResult<never> {
  const rule = "use one line of 1 to 200 characters, of which one is visible";
  return apiFailure("name", `${quoteInput(input)} is not a valid name: ${rule}`, input);
}
