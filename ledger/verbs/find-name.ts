import { nearest } from "@receipts/command-line/nearest.ts";
import { inMessage } from "@receipts/formats/text/message-text.ts";
import { failed } from "../api/result.ts";
import { done } from "../outcome.ts";
import type { Result } from "../types.ts";

/** A group or a member. */
export type Named = { readonly id: string; readonly name: string };

/** Called when an unknown name is replaced by the closest one. */
export type Guessing = (typed: string, name: string) => void;

export type Search<One> = {
  readonly among: readonly One[];
  /** Where they are, for messages: `Trip`, or `this ledger`. */
  readonly within: string;
  /** Omit it to refuse unknown names instead of guessing. */
  readonly guessing?: Guessing | undefined;
};

/**
 * Finds the unique match for an id, a name, or a prefix of a name or of one of its words. Case and accents may
 * differ.
 */
export function findName<One extends Named>(
  typed: string,
  { among, within, guessing }: Search<One>,
): Result<One> {
  const text = typed.trim();
  const wanted = folded(text);
  const fits: readonly ((one: Named) => boolean)[] = [
    ({ id, name }) => id === text || name === text.normalize() || name === text,
    ({ name }) => folded(name) === wanted,
    ({ name }) => folded(name).startsWith(wanted),
    ({ name }) =>
      folded(name)
        .split(/\s+/)
        .some((word) => word.startsWith(wanted)),
  ];
  for (const fit of wanted === "" ? [] : fits) {
    const [one, ...others] = among.filter(fit);
    if (one === undefined) continue;
    if (others.length === 0) return done(one);
    return failed(
      "ambiguous",
      `${inMessage(text)} is ambiguous: it could be ${choices([one, ...others])}`,
      text,
    );
  }
  return near(text, { among, within, guessing });
}

function near<One extends Named>(text: string, search: Search<One>): Result<One> {
  const { among, within, guessing } = search;
  const names = among.map((each) => folded(each.name));
  const swapped = names.find((name) => isSwapped(folded(text), name));
  const name = swapped ?? nearest(folded(text), names);
  const [one, ...others] = among.filter((each) => folded(each.name) === name);
  const missing = `there is no ${inMessage(text)} in ${within}`;
  if (one === undefined) {
    const has = among.length === 0 ? "it is empty" : `choose from ${listed(among)}`;
    return failed("unknown_name", `${missing}: ${has}`, text);
  }
  if (guessing !== undefined && others.length === 0) {
    guessing(text, one.name);
    return done(one);
  }
  return failed("unknown_name", `${missing}; did you mean ${choices([one, ...others])}?`, text);
}

/** Returns whether `typed` is `name` with two adjacent letters swapped. */
function isSwapped(typed: string, name: string): boolean {
  const at = [...typed].findIndex((letter, index) => letter !== name[index]);
  const mended = `${typed.slice(0, at)}${typed[at + 1]}${typed[at]}${typed.slice(at + 2)}`;
  return at >= 0 && mended === name;
}

/** Lists candidates, with ids if two share a name. */
function choices(among: readonly Named[]): string {
  const isTwice = new Set(among.map(({ name }) => name)).size < among.length;
  return among.map(({ id, name }) => (isTwice ? `${name} (${id})` : name)).join(" or ");
}

const listedMax = 12;

function listed(among: readonly Named[]): string {
  const names = among.slice(0, listedMax).map(({ name }) => name);
  if (among.length > listedMax) names.push(`${among.length - listedMax} more`);
  return joined(names);
}

/** `Asha`, `Asha and Jonas`, `Asha, Jonas and Mia`. */
export function joined(names: readonly string[]): string {
  const last = names.at(-1) ?? "";
  return names.length < 2 ? last : `${names.slice(0, -1).join(", ")} and ${last}`;
}

/** Compares names without regard to case or character width. Accents count: Jose and José can be two people. */
export function isSameName(one: string, other: string): boolean {
  return one.normalize("NFKC").toLowerCase() === other.normalize("NFKC").toLowerCase();
}

/** Removes accents, case and character width, independently of the locale. */
function folded(text: string): string {
  return text.normalize("NFKD").replaceAll(/\p{M}/gu, "").toLowerCase();
}
