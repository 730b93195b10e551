import { getPasses } from "@receipts/formats/solver/race-graph.ts";
import { isCommand } from "../../sql/command.ts";
import { describeStatement } from "../../sql/describe.ts";
import { findLevelNames, findSettingChanges } from "../../sql/settings.ts";
import type { RaceResult, ResultPass } from "../race-result.ts";

/** The isolation levels of a call's session. `transaction` is set if the open transaction has chosen its own. */
type SessionLevels = { readonly session: string; readonly transaction?: string | undefined };

/**
 * Returns the isolation levels at which the calls ran, such as `read committed and serializable`. A pass's `level` is
 * only the default, which the SQL of a call can override.
 */
export function formatUsedLevels(race: RaceResult, pass: ResultPass): string {
  const namesLevel = race.statements.some(
    ({ begin = "", text }) => findLevelNames(`${begin} ${text}`).length > 0,
  );
  if (!namesLevel) return pass.level;
  const used = race.transactions.flatMap((_, call) =>
    getPasses(pass).flatMap(({ start }) => [...listUsedLevels(race, start, call, pass.level)]),
  );
  // The alphabetical order is also that of strength.
  return [...new Set(used)].sort().join(" and ") || pass.level;
}

/** Follows one call through every interleaving that begins at the node `start`. */
function listUsedLevels(
  { nodes, statements }: RaceResult,
  start: number,
  call: number,
  defaultLevel: string,
): ReadonlySet<string> {
  const used = new Set<string>();
  const send = (before: SessionLevels, text: string): SessionLevels => {
    const { commands, endsTransaction } = describeStatement(text);
    const levels = commands.some((command) => isCommand(command, "begin", "set", "reset"))
      ? applySettings(before, text, defaultLevel)
      : before;
    const doesWork = commands.some(
      (command) => !isCommand(command, "begin", "commit", "rollback", "set", "reset", "empty"),
    );
    if (doesWork) used.add(levels.transaction ?? levels.session);
    return endsTransaction ? { session: levels.session } : levels;
  };
  const visits = new Map<string, readonly [number, SessionLevels]>([
    ["start", [start, { session: defaultLevel }]],
  ]);
  // The iteration includes the entries that it adds.
  for (const [index, before] of visits.values()) {
    const node = nodes[index];
    for (const [sender, statement, , , next] of Array.isArray(node) ? node : []) {
      const { begin = "", text = "" } = statements[statement] ?? {};
      const after = sender === call ? send(send(before, begin), text) : before;
      visits.set(`${next} ${after.session} ${after.transaction}`, [next, after]);
    }
  }
  return used;
}

function applySettings(before: SessionLevels, text: string, defaultLevel: string): SessionLevels {
  const { namedLevel, defaultLevel: change } = findSettingChanges(text, []);
  if (change === "reset") return { ...before, session: defaultLevel };
  if (namedLevel === undefined) return before;
  return { ...before, [change === "set" ? "session" : "transaction"]: namedLevel };
}
