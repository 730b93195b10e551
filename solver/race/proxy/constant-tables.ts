import { shapeOf } from "../explore/varying.ts";
import type { RanOrder } from "../run/run-order.ts";
import type { World } from "../run/world.ts";
import { type Classify, classifierOf } from "./visibility.ts";

/**
 * The tables that no order has written so far. Reading them gives the same rows in every order, so such a query
 * needs no turn. That is sound as long as no order writes them: the first such write would have happened in an
 * order that was explored. It lets a race go on although the application reads its settings from a timed cache.
 */
export type ConstantTables = {
  /** Returns a classifier that hides the queries of the tables that are constant now. */
  readonly classifier: () => Classify;
  /** Returns whether a table that was constant for the last classifier has since been written or locked. */
  readonly isOutdated: () => boolean;
  readonly record: (ran: RanOrder) => void;
  /** Returns whether the runs differ in queries of constant tables, and the last one is otherwise like an earlier one. */
  readonly explainsLastRun: () => boolean;
  /** Returns the shapes of a call's other statements. */
  readonly otherShapes: (ran: RanOrder, who: number) => string;
};

export async function watchConstantTables(world: World): Promise<ConstantTables> {
  const { schema, observer, everWritten } = world;
  // Through policies and inheritance, a query reads tables that it does not name.
  const { rows } = await observer.query<{ oid: number }>(
    "select oid from pg_class where relkind = 'r' and not relhassubclass and not relrowsecurity",
  );
  const ordinary = rows.map(({ oid }) => oid);
  const runs: (readonly (readonly string[])[])[] = [];
  let isLocked = false;
  const constant = () => new Set(isLocked ? [] : ordinary.filter((oid) => !everWritten.has(oid)));
  let assumed = constant().size;
  const shapesOf = (texts: readonly string[], classify?: Classify) =>
    texts
      .filter((text) => classify?.(text).join() !== "catalog")
      .map(shapeOf)
      .join("\0");
  return {
    classifier: () => {
      assumed = constant().size;
      return classifierOf(schema, constant());
    },
    isOutdated: () => constant().size < assumed,
    record: (ran) => {
      isLocked ||= ran.turns.some(({ seen }) => seen?.hidesRows);
      runs.push(ran.ended.map((_, who) => textsOf(ran, who)));
    },
    explainsLastRun: () => {
      const classify = classifierOf(schema, constant());
      const calls = (runs.at(-1) ?? []).map((_, who) => {
        const all = runs.map((run) => run[who] ?? []);
        const rest = all.map((texts) => shapesOf(texts, classify));
        const alike = all.filter((_, at) => rest[at] === rest.at(-1));
        return {
          isKnown: alike.length > 1,
          differs: new Set(alike.map((it) => shapesOf(it))).size > 1,
        };
      });
      return calls.every(({ isKnown }) => isKnown) && calls.some(({ differs }) => differs);
    },
    otherShapes: (ran, who) => shapesOf(textsOf(ran, who), classifierOf(schema, constant())),
  };
}

function textsOf({ turns }: RanOrder, side: number): readonly string[] {
  return turns.flatMap(({ who, statement }) => (who === side ? statement.text : []));
}
