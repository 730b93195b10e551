// The commands and files that earlier releases recorded, as their users write them after the changelog's upgrade steps.

/** Splits a recorded command. `balances` are those after it, such as `Ann 800 EUR`. */
export function upgradeCommand(
  command: string,
  { group, balances }: { readonly group: string; readonly balances: readonly string[] },
): readonly string[] {
  // One step of release 0.3.0 abbreviates a name.
  const args = command
    .split(" ")
    .map((word) => (group === "Club" && word === "Ann" ? "Ann Rao" : word));
  // A sheet of release 0.7.0 has a column without a role.
  if (command.startsWith("import sheet-3.csv")) return [...args, "--column", "Shop=ignore"];
  // The expenses of release 0.3.0 are from before some of their sharers joined.
  if (!command.startsWith("add Milk 12 --paid Ann --date 2026-12-01")) return args;
  return [...args, "--for", balances.map((each) => each.replace(/ \S+ \S+$/, "")).join()];
}

/** Names the sharers of the one row of release 0.6.0 that is from before two of them joined. */
export function upgradeSheet(text: string): string {
  const row = "2026-04-20,Paint,40.00,花子";
  if (!text.includes(row)) return text;
  return text.replace("Paid by", "Paid by,For").replace(row, `${row},Ann & Bea & Cy & 花子`);
}
