import type { Session } from "./database.ts";
import { withinTransaction } from "./savepoints.ts";
import { getSqlState } from "./sql-state.ts";

const untranslatableCharacter = "22P05";

/** Returns a name unchanged if the database's encoding has all its characters, and otherwise percent-encoded. */
export async function toStorableName(session: Session, name: string): Promise<string> {
  const encoded = name.replaceAll(/\P{ASCII}+/gu, encodeURIComponent);
  if (encoded === name) return name;
  try {
    await withinTransaction(session).transaction("append", (inner) =>
      inner.query("select $1::text", [name]),
    );
    return name;
  } catch (error) {
    if (getSqlState(error) !== untranslatableCharacter) throw error;
    return encoded;
  }
}
