import type {
  LedgerSnapshot,
  SnapshotGroup,
  SnapshotStep,
} from "@receipts/formats/ledger/snapshot.ts";

// A browser selects with these functions too, so they do not fail the build.

/** Some steps of a group. */
export type GroupSteps = { readonly group: SnapshotGroup; readonly steps: readonly SnapshotStep[] };

/** Returns the groups with this name or id, or all of them. */
export function findGroups({ groups }: LedgerSnapshot, name: string | undefined) {
  return groups.filter((it) => name === undefined || it.name === name || it.group === name);
}

/** Returns the steps whose command starts with these words, or all of them. Leaves out a group that has none. */
export function findSteps(
  groups: readonly SnapshotGroup[],
  start: string | undefined,
): readonly GroupSteps[] {
  const isWanted = ({ command }: SnapshotStep) =>
    start === undefined || toWords(command).startsWith(toWords(start));
  return groups
    .map((group) => ({ group, steps: group.steps?.filter(isWanted) ?? [] }))
    .filter(({ steps }) => steps.length > 0);
}

function toWords(text: string): string {
  return `${text
    .normalize()
    .replaceAll(/["'“”]/g, "")
    .trim()
    .replaceAll(/\s+/g, " ")} `;
}
