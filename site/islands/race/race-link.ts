import type { Choices } from "../../views/race/orders.ts";
import { fieldsOf, fragmentOf, type Refusal } from "../editing/fragment-fields.ts";

/**
 * The state in a share link: `r1:run=race/last-ticket&level=read-committed&turns=0110`. Each turn is the
 * index of a transaction.
 */
export type RaceLink = {
  readonly run: string;
  readonly level: string;
  readonly choices: Choices;
};

export type DecodedRaceLink =
  | { readonly tag: "none" }
  | { readonly tag: "link"; readonly link: RaceLink }
  | { readonly tag: "refused"; readonly why: Refusal };

const format = "r1:";
const names: ReadonlySet<string> = new Set(["run", "level", "turns"]);

/** Returns the fragment, or undefined if it would be too long for a link. */
export function encodeRaceLink({ run, level, choices }: RaceLink): string | undefined {
  const fields = [
    ["run", run],
    ["level", level.replaceAll(" ", "-")],
    ["turns", choices.map((who) => who.toString(36)).join("")],
  ] as const;
  return fragmentOf(format, fields);
}

/** Parses an untrusted fragment. The caller checks that the race allows the turns. */
export function decodeRaceLink(fragment: string): DecodedRaceLink {
  const read = fieldsOf(fragment, format, (name) => names.has(name));
  if (read.tag !== "fields") return read;
  const { run, level, turns = "" } = Object.fromEntries(read.fields);
  if (run === undefined || level === undefined || !/^[0-9a-z]*$/.test(turns)) {
    return { tag: "refused", why: "malformed" };
  }
  const choices = [...turns].map((who) => Number.parseInt(who, 36));
  return { tag: "link", link: { run, level: level.replaceAll("-", " "), choices } };
}
