import { readFileSync } from "node:fs";

/** Returns the SQL blocks under a heading of docs/upgrading.md. */
export function readUpgradingSql(heading: string): readonly string[] {
  const sections = readFileSync("docs/upgrading.md", "utf8").split(/^#+ /m);
  const section = sections.find((text) => text.startsWith(`${heading}\n`));
  if (section === undefined) throw new Error(`docs/upgrading.md has no section "${heading}"`);
  return [...section.matchAll(/```sql\n(.*?)```/gs)].map(([, sql = ""]) => sql);
}
