import { CannotRun } from "@receipts/command-line/world.ts";
import type { Database } from "../store/database.ts";
import type { Result, WriteOptions, WriteResult } from "../types.ts";
import { withLedgerTo } from "./open-ledger.ts";
import type { LocationFlags, Use } from "./open-place.ts";
import { orCannotRun } from "./output.ts";
import type { World } from "./world.ts";

export type WritingOptions = LocationFlags & {
  /** Write without asking. */
  readonly yes: boolean;
};

type Work = (database: Database, writing: WriteOptions) => Promise<Result<WriteResult>>;

/** Shows a preview and writes after the user confirms, or at once with `--yes`. Status 1 if the user declines. */
export async function writeDown(
  world: World,
  options: WritingOptions,
  { use = "change", work }: { readonly use?: Exclude<Use, "read">; readonly work: Work },
): Promise<number> {
  const place = placeFor(world, options, use);
  const writing = { at: world.stamps.now(), seed: world.stamps.newId() };
  return withLedgerTo(use, world, place, async (database) => {
    const guessing = { ...writing, guess: true };
    const told = await work(database, options.yes ? writing : { ...guessing, preview: true });
    if (!told.ok && told.problem.code === "all_even") {
      world.out(`${told.problem.message}\n`);
      return 0;
    }
    const planned = orCannotRun(told);
    if (options.yes) {
      say(world, planned);
      return 0;
    }
    world.progress("");
    if (!(await agrees(world, planned))) {
      world.error("nothing was written\n");
      return 1;
    }
    const written = orCannotRun(await work(database, guessing));
    // The preview showed this text, unless another writer came in between.
    if (written.text === planned.text) world.error("written\n");
    else say(world, written);
    return 0;
  });
}

/** Returns where to write, and announces the default folder when it is first created. */
function placeFor(world: World, { database, data }: LocationFlags, use: Use): LocationFlags {
  if (database !== undefined || data !== undefined) return { database, data };
  const own = world.person?.ownFolder();
  if (own === undefined)
    throw new CannotRun("no ledger specified: pass --database URL or --data FOLDER");
  if (own.hasLedger) return { data: own.path };
  if (use !== "make") {
    throw new CannotRun(
      `no ledger in ${own.path} yet: \`evenly group add Trip Asha Jonas\` creates one, or pass --database URL or --data FOLDER`,
    );
  }
  world.error(`creating a ledger in ${own.path}\n`);
  return { data: own.path };
}

async function agrees(world: World, planned: WriteResult): Promise<boolean> {
  say(world, planned);
  const isSure = planned.guesses.length === 0 && planned.warnings.length === 0;
  const answer = await world.person?.ask(isSure ? "Write this? [Y/n] " : "Write this? [y/N] ");
  if (answer === undefined) {
    throw new CannotRun(
      "nothing was written: confirmation needs a terminal. Pass --yes to skip it",
    );
  }
  const word = answer.normalize("NFKC").trim().toLowerCase();
  return word === "" ? isSure : "yes".startsWith(word) || word === "はい";
}

function say(world: World, { text, guesses, warnings }: WriteResult): void {
  const taken = guesses.map(({ typed, name }) => `“${typed}” is interpreted as ${name}\n`);
  world.out(`${taken.join("")}${text}\n`);
  for (const warning of warnings) world.error(`warning: ${warning}\n`);
}
