import { CannotRunError, type CommandContext } from "@receipts/command-line/context.ts";
import { parsePlainJson } from "@receipts/formats/json/plain-json.ts";
import { parseWith } from "@receipts/formats/json/schema-problems.ts";
import { scriptSchema } from "@receipts/formats/ledger/attempts.ts";
import type { Redelivery } from "@receipts/formats/site/redelivery.ts";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { rebuildBalances } from "../../../ledger/audit/rebuild.ts";
import { summarizeLedger } from "../../../ledger/audit/summarize.ts";
import { migrationSources } from "../../../ledger/migrations/sources.ts";
import { migrate } from "../../../ledger/store/migrate.ts";
import { openPostgres } from "../../../ledger/store/postgres.ts";
import { useServer } from "../../../race/database/use-server.ts";
import { exploreStates } from "./explore.ts";
import { createTripPlayer, type Story } from "./trips.ts";

/** Sends a script's bill and correction to the relay in every order, and returns the exit code. */
export async function redeliver(
  { script, result }: { readonly script: string; readonly result: string | undefined },
  { files, out, write }: CommandContext,
): Promise<0 | 1> {
  const text = files.read(script);
  if (!text.ok) throw new CannotRunError(`${script}: cannot be read: ${text.error}.`);
  const createStory = (trip: number) => parseStory(script, text.value, trip);
  const redelivery = await useServer((directory) => exploreOnServer(directory, createStory));
  const { states, findings, changedByRebuild } = redelivery;
  write([{ path: result, text: `${JSON.stringify(redelivery, null, 2)}\n` }]);
  out(`States of a sender that keeps the bill's ID: ${states.sameId.length}\n`);
  out(`States of a sender that makes a new ID for each attempt: ${states.newId.length}\n`);
  out(`Findings of the verifier: ${findings.length}\n`);
  out(`Balances changed by a rebuild: ${changedByRebuild}\n`);
  return findings.length + changedByRebuild === 0 ? 0 : 1;
}

async function exploreOnServer(
  directory: string,
  createStory: (trip: number) => Story,
): Promise<Redelivery> {
  const host = encodeURIComponent(directory);
  const database = await openPostgres(`postgresql://postgres@/postgres?host=${host}&port=5432`);
  try {
    const migrated = await migrate(database, migrationSources);
    if (!migrated.ok) throw new Error(`the migration failed: ${migrated.error.code}`);
    const play = createTripPlayer(database, createStory);
    const states = {
      sameId: await exploreStates(play, "sameId"),
      newId: await exploreStates(play, "newId"),
    };
    const { findings } = await summarizeLedger(database);
    const { changed } = await rebuildBalances(database);
    return {
      states,
      findings: findings.map(({ message }) => message),
      changedByRebuild: changed.length,
    };
  } finally {
    await database.close();
  }
}

/** Reads the script with the trip's number at the start of each ID. Throws `CannotRunError`. */
function parseStory(file: string, text: string, trip: number): Story {
  const renumbered = text.replaceAll(/"[\da-f]{8}-/g, `"${String(trip).padStart(8, "0")}-`);
  try {
    const { groups, events } = parseWith(scriptSchema, parsePlainJson(renumbered));
    const [[group], [bill, correction, ...others]] = [groups, events];
    if (
      group &&
      bill?.type === "expense.created" &&
      correction?.type === "expense.amended" &&
      others.length === 0
    )
      return { group, bill, correction };
  } catch (error) {
    throw new CannotRunError(`${file}: ${getErrorMessage(error)}`);
  }
  throw new CannotRunError(
    `${file}: the script needs a group and two events: an expense, and then its correction.`,
  );
}
