import type { LedgerSnapshot, SnapshotGroup } from "@receipts/formats/ledger/snapshot.ts";

/** Returns the account name of a group's member. */
export type AccountNamer = (group: SnapshotGroup, member: string) => string;

export const getHledgerAccountById: AccountNamer = ({ group }, member) =>
  `evenly:${group}:${member}`;

/** Each component of a beancount account name starts with a capital letter or a digit. */
export const getBeancountAccountById: AccountNamer = ({ group }, member) =>
  `Assets:Evenly:G-${group}:M-${member}`;

type AccountNamingRules = {
  readonly root: string;
  /** Converts a name to a valid component of an account name. */
  readonly sanitize: (name: string) => string;
  /** Returns the suffix that makes a duplicate name unique. `count` is 2 for the second use of the name. */
  readonly duplicateSuffix: (count: number) => string;
};

/** In hledger, a colon separates account components, two spaces end the account name, and a semicolon starts a comment. */
export const hledgerNamingRules: AccountNamingRules = {
  root: "evenly",
  sanitize: (name) => name.replaceAll(/[:;]/g, "-").replaceAll(/\s+/g, " ").trim(),
  duplicateSuffix: (count) => ` (${count})`,
};

/** beancount allows only letters, digits and dashes, and the first character must be a capital or a digit. */
export const beancountNamingRules: AccountNamingRules = {
  root: "Assets:Evenly",
  sanitize: (name) => {
    const dashed = name.normalize("NFC").replaceAll(/[^\p{L}\p{Nd}]+/gu, "-");
    const trimmed = dashed.replaceAll(/^-+|-+$/g, "");
    const capitalized = trimmed.replace(/^\p{Ll}/u, (letter) => letter.toUpperCase());
    return /^[\p{Lu}\p{Nd}]/u.test(capitalized) ? capitalized : `M-${capitalized}`;
  },
  duplicateSuffix: (count) => `-${count}`,
};

/** Builds unique account names from the names of groups and members. */
export function createAccountNamer(
  { groups }: LedgerSnapshot,
  { root, sanitize, duplicateSuffix }: AccountNamingRules,
): AccountNamer {
  const createUniqueNamer = () => {
    const usedNames = new Set<string>();
    return (name: string) => {
      const baseName = sanitize(name);
      let uniqueName = baseName;
      for (let count = 2; usedNames.has(uniqueName); count += 1)
        uniqueName = `${baseName}${duplicateSuffix(count)}`;
      usedNames.add(uniqueName);
      return uniqueName;
    };
  };
  const nameGroup = createUniqueNamer();
  const accounts = new Map(
    groups.flatMap(({ group, name, members }) => {
      const account = `${root}:${nameGroup(name ?? group)}`;
      const nameMember = createUniqueNamer();
      return members.map((each): [string, string] => [
        `${group} ${each.member}`,
        `${account}:${nameMember(each.name)}`,
      ]);
    }),
  );
  return ({ group }, member) => {
    const account = accounts.get(`${group} ${member}`);
    return account ?? `${root}:${sanitize(group)}:${sanitize(member)}`;
  };
}
