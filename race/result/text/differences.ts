import type { Violation } from "../../common/violation.ts";

const differencesMax = 6;

/** The names of tables whose rows often depend on the interleaving without harm. */
const harmlessTablePattern = /audit|session|history|(?:^|[._])logs?(?:entry)?(?:_|$)/i;

/** Renders how a failure of the default rule differs from the closest serial order, or "" for any other failure. */
export function renderDifferences(violation: Violation | undefined): string {
  if (violation?.closest === undefined) return "";
  const { order, differences } = violation.closest;
  const lines = differences.slice(0, differencesMax).map(({ text }) => text);
  if (differences.length > differencesMax)
    lines.push(`and ${differences.length - differencesMax} more`);
  if (lines.length === 0) lines.push("a generated id refers to another row");
  const calls = order.length > 1 ? order.join(", then ") : `${order[0] ?? "no call"} alone`;
  return `Differences from the closest serial order (${calls}):\n${lines.map((line) => `  ${line}\n`).join("")}`;
}

/** Suggests `--ignore-table` if only one or two tables differ, and they look like audit or session tables. */
export function getIgnoreHint(violation: Violation | undefined): readonly string[] {
  const tables = [...new Set(violation?.closest?.differences.flatMap(({ table }) => table ?? []))];
  if (![1, 2].includes(tables.length) || !tables.every((name) => harmlessTablePattern.test(name)))
    return [];
  const quote = (name: string) =>
    /^[a-z_][a-z0-9_.]*$/.test(name) ? name : `'"${name.replace(".", '"."')}"'`;
  return [
    `The data differs only in ${tables.join(" and ")}. If that does no harm, as in an audit or session table, pass ${tables.map((name) => `--ignore-table ${quote(name)}`).join(" ")}.`,
  ];
}
