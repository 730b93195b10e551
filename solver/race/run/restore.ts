import { RaceProblem, Undecided } from "../problem.ts";
import type { Connections } from "./connections.ts";
import { saveTemplate, type Template } from "./database.ts";
import { prepareRefill } from "./refill.ts";
import { relationsOf, type Schema } from "./schema.ts";
import type { DatabaseAddress, Observer } from "./session.ts";
import { prepareCounts, publishCounts, untilAlone, writtenBetween } from "./writes.ts";

/**
 * Brings a database back to its state after the setup. It refills the tables and sequences that were written.
 * After any other change it replaces the whole database by a copy, which is slower and is made only on demand.
 */
export type Restorer = {
  /** Returns the oids of the tables, sequences and catalogs that were written since the last restore. */
  readonly written: () => Promise<ReadonlySet<number>>;
  /** The oids that any order before the last restore has written. */
  readonly everWritten: ReadonlySet<number>;
  /** Call it after all connections have published their counts. */
  readonly restore: () => Promise<void>;
  /** Returns whether `restore` can undo changes to the catalog, such as CREATE TABLE. */
  readonly hasTemplate: () => boolean;
  /** Restores the database and copies it. */
  readonly saveTemplate: () => Promise<void>;
  /** Returns whether an order has changed functions, triggers or other code, so that `schema.code` is outdated. */
  readonly isCodeChanged: () => boolean;
};

/** The oids of pg_proc, pg_attrdef, pg_cast, pg_constraint, pg_operator, pg_rewrite, pg_trigger and pg_policy. */
const codeCatalogs = [1255, 2604, 2605, 2606, 2617, 2618, 2620, 3256];

const unrestorable =
  "the application changed the schema, a materialized view or a large object, which cannot be undone while it stays connected";

export async function prepareRestore(
  place: DatabaseAddress,
  connections: Connections,
  schema: Schema,
  guests: readonly number[] | undefined,
): Promise<Restorer> {
  const { observer } = connections;
  const refill = await prepareRefill(observer, schema);
  const readCounts = await prepareCounts(observer, schema);
  const refillAll = refill(new Set(schema.relations.keys()));
  // Every order starts from refilled tables, whose row order and statistics differ from those of the setup.
  await observer.query(`${refillAll}; ${publishCounts}`);
  await untilAlone(observer, guests ?? []);
  let counts = await readCounts();
  let template: Template | undefined;
  let isCodeChanged = false;
  const everWritten = new Set<number>();
  const reconnect = async () => {
    await connections.reconnect();
    counts = await readCounts();
  };
  const isRefilled = (oid: number) => /[rS]/.test(schema.relations.get(oid)?.kind ?? "");
  const restore = async () => {
    const now = await readCounts();
    const written = writtenBetween(counts, now);
    const hasOthers = ![...written].every(isRefilled);
    counts = now;
    for (const oid of written) everWritten.add(oid);
    isCodeChanged ||= codeCatalogs.some((oid) => written.has(oid));
    if (hasOthers && guests !== undefined) throw new Undecided(unrestorable);
    if (template !== undefined && (hasOthers || (await template.isClusterChanged(observer)))) {
      await connections.close();
      await template.restore();
      await reconnect();
    } else if (hasOthers) {
      await refuseChangedRelations(observer, schema);
      await observer.query(refillAll);
    } else if (written.size > 0) await observer.query(refill(written));
  };
  return {
    written: async () => writtenBetween(counts, await readCounts()),
    everWritten,
    restore,
    hasTemplate: () => template !== undefined,
    saveTemplate: async () => {
      await connections.clear();
      await restore();
      await connections.close();
      template = await saveTemplate(place);
      await reconnect();
    },
    isCodeChanged: () => isCodeChanged,
  };
}

/** Throws when code that was not seen to change the catalog has created or dropped a relation. */
async function refuseChangedRelations(observer: Observer, { relations }: Schema): Promise<void> {
  const now = await relationsOf(observer);
  const changed = [...now, ...relations].find(([oid]) => now.has(oid) !== relations.has(oid));
  if (changed === undefined) return;
  throw new RaceProblem(
    `${changed[1].name} was created or dropped by a rule or an extension, which cannot be undone between interleavings. Do that in the setup instead.`,
  );
}
