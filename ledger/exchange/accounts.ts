import type { Book, BookGroup } from "@receipts/formats/ledger/book.ts";

/** Returns the account name of a group's member. */
export type AccountOf = (group: BookGroup, member: string) => string;

export const hledgerIds: AccountOf = ({ group }, member) => `evenly:${group}:${member}`;

/** A part of a beancount account starts with a capital letter or a digit. */
export const beancountIds: AccountOf = ({ group }, member) =>
  `Assets:Evenly:G-${group}:M-${member}`;

type Naming = {
  readonly start: string;
  /** Turns a name into a valid part of an account name. */
  readonly part: (name: string) => string;
  /** Returns the suffix for a duplicate name. */
  readonly again: (count: number) => string;
};

/** A colon parts accounts, and two spaces end one; a semicolon would begin a comment. */
export const hledgerName: Naming = {
  start: "evenly",
  part: (name) => name.replaceAll(/[:;]/g, "-").replaceAll(/\s+/g, " ").trim(),
  again: (count) => ` (${count})`,
};

/** Letters, digits and dashes are all that beancount takes, with a capital or a digit in front. */
export const beancountName: Naming = {
  start: "Assets:Evenly",
  part: (name) => {
    const plain = name.normalize("NFC").replaceAll(/[^\p{L}\p{Nd}]+/gu, "-");
    const trimmed = plain.replaceAll(/^-+|-+$/g, "");
    const capital = trimmed.replace(/^\p{Ll}/u, (letter) => letter.toUpperCase());
    return /^[\p{Lu}\p{Nd}]/u.test(capital) ? capital : `M-${capital}`;
  },
  again: (count) => `-${count}`,
};

/** Builds unique account names from the names of groups and members. */
export function namedAccounts({ groups }: Book, { start, part, again }: Naming): AccountOf {
  const apart = () => {
    const taken = new Set<string>();
    return (name: string) => {
      const wanted = part(name);
      let called = wanted;
      for (let count = 2; taken.has(called); count += 1) called = `${wanted}${again(count)}`;
      taken.add(called);
      return called;
    };
  };
  const groupPart = apart();
  const accounts = new Map(
    groups.flatMap(({ group, name, members }) => {
      const account = `${start}:${groupPart(name ?? group)}`;
      const memberPart = apart();
      return members.map((each): [string, string] => [
        `${group} ${each.member}`,
        `${account}:${memberPart(each.name)}`,
      ]);
    }),
  );
  return ({ group }, member) => {
    const account = accounts.get(`${group} ${member}`);
    return account ?? `${start}:${part(group)}:${part(member)}`;
  };
}
