import { isDeepStrictEqual } from "node:util";
import type { Race, RaceLevel, RaceResponse } from "@receipts/formats/solver/race.ts";
import { type Exchange, listExchanges, type TracedExchange } from "./exchanges.ts";
import { type Execution, findSerialExecution } from "./executions.ts";
import { getChangedColumns } from "./row-changes.ts";
import type { StepWindow } from "./window.ts";
import { mayAffect, type Write } from "./writes.ts";

/** A statement whose response differs from that in a serial order, and the other call's writes that explain it. */
export type Dependency = {
  readonly read: TracedExchange;
  /** A stale read misses the writes, and a fresh read sees them. */
  readonly kind: "stale read" | "fresh read";
  readonly other: number;
  /** The likeliest cause. */
  readonly write: Write;
  /** Every write that can be the cause. */
  readonly writes: readonly Write[];
  readonly serialResponse: RaceResponse;
  /** Whether the opposite serial order gives the observed response, so that no third call is needed to explain it. */
  readonly isExact: boolean;
  /** The reading call's exchanges when the other call runs before the read, by identity. */
  readonly exchangesAfterOther: ExchangeMap;
};

/** The exchanges of an execution, by identity. */
export type ExchangeMap = ReadonlyMap<string, Exchange>;

/** The exchanges of two serial orders that differ only in whether one call runs just before or just after another. */
type SerialPair = {
  readonly other: number;
  readonly before: ExchangeMap;
  readonly after: ExchangeMap;
};

type DependencyInput = {
  readonly race: Race;
  readonly pass: RaceLevel;
  readonly exchanges: readonly TracedExchange[];
  readonly writes: readonly Write[];
  readonly window: StepWindow | undefined;
};

/** Compares the responses of the failing interleaving with those of the serial orders, in the order of the steps. */
export function listDependencies(input: DependencyInput): readonly Dependency[] {
  const { race, pass, exchanges, window } = input;
  const calls = [...race.transactions.keys()];
  const run = (order: readonly number[]) =>
    indexExchanges(findSerialExecution(race, pass, [...new Set([...order, ...calls])]));
  const earlierExchanges = indexExchanges(window?.earlierExecution);
  const lastSteps = calls.map((call) => exchanges.findLastIndex((entry) => entry.call === call));
  const dependencies = calls.flatMap((call) => {
    const own = exchanges.filter((exchange) => exchange.call === call);
    const finished = calls
      .filter((other) => other !== call && (lastSteps[other] ?? 0) < (own[0]?.step ?? 0))
      .sort((one, other) => (lastSteps[one] ?? 0) - (lastSteps[other] ?? 0));
    return calls.flatMap((other) => {
      if (other === call) return [];
      const earlier = finished.filter((candidate) => candidate !== other);
      const [before, after] = [run([...earlier, call, other]), run([...earlier, other, call])];
      return own.flatMap((read) => {
        // A call that runs after the other one may end early, and never send the statement that opens the window.
        const isOpener = read.step === window?.first && window.others.join() === String(other);
        const later = isOpener && !after.has(read.identity) ? earlierExchanges : after;
        return findDependency(input, read, { other, before, after: later });
      });
    });
  });
  return dependencies.sort((one, other) => one.read.step - other.read.step);
}

export function indexExchanges(execution: Execution | undefined): ExchangeMap {
  return new Map(listExchanges(execution?.steps ?? []).map((entry) => [entry.identity, entry]));
}

/**
 * Returns whether a serial order gives a statement of the failing interleaving another response. Values that the call's
 * own inserts generate do not count, neither in their responses nor when the call reads them back.
 */
export function differsInSerialOrder(
  read: TracedExchange,
  exchanges: readonly TracedExchange[],
  serial: ExchangeMap,
): boolean {
  const [one, other] = [read.response, serial.get(read.identity)?.response];
  if (one === undefined || other === undefined || isDeepStrictEqual(one, other)) return false;
  if ("refused" in one || "refused" in other || one.done !== other.done) return true;
  if (one.done.startsWith("INSERT")) return false;
  if (one.rows?.length !== other.rows?.length) return true;
  const generated = exchanges
    .filter((exchange) => isEarlierInsert(exchange, read))
    .flatMap(({ response, identity }) => listDifferences(response, serial.get(identity)?.response));
  // An ORM may prefix a column with its table, as in `payment_id`.
  return listDifferences(one, other).some(
    ({ column, values }) =>
      !generated.some(
        (own) => column.endsWith(own.column) && isDeepStrictEqual(values, own.values),
      ),
  );
}

/** Returns whether a statement is an earlier insert of the reading call into a table that the read names. */
function isEarlierInsert({ call, step, access }: TracedExchange, read: TracedExchange): boolean {
  if (call !== read.call || step >= read.step) return false;
  return access.references.some(
    ({ table, action }) =>
      action === "insert" && read.access.references.some((use) => use.table === table),
  );
}

function listDifferences(one: RaceResponse | undefined, other: RaceResponse | undefined) {
  if (one === undefined || other === undefined || "refused" in one || "refused" in other) return [];
  return (one.rows ?? []).flatMap((row, rowIndex) =>
    row.flatMap((value, index) => {
      const values = [value, other.rows?.[rowIndex]?.[index]];
      return isDeepStrictEqual(value, values[1])
        ? []
        : { column: one.columns?.[index] ?? "", values };
    }),
  );
}

function findDependency(
  { race, exchanges, writes: allWrites }: DependencyInput,
  read: TracedExchange,
  { other, before, after }: SerialPair,
): readonly Dependency[] {
  const { response, identity, access } = read;
  if (response === undefined) return [];
  const matches = (serial: ExchangeMap) => !differsInSerialOrder(read, exchanges, serial);
  const candidates = allWrites.filter(
    (write) =>
      write.exchange.call === other &&
      (access.references.length === 0 || access.references.some((use) => mayAffect(write, use))),
  );
  const create = (kind: Dependency["kind"], isCause: (write: Write) => boolean) => {
    const [serial, opposite] = kind === "stale read" ? [after, before] : [before, after];
    const serialResponse = serial.get(identity)?.response;
    if (serialResponse === undefined || matches(serial)) return [];
    const writes = selectLikeliest(race, read, candidates.filter(isCause));
    const [write] = writes;
    if (write === undefined) return [];
    const evidence = { serialResponse, isExact: matches(opposite), exchangesAfterOther: after };
    return [{ read, kind, other, write, writes, ...evidence }];
  };
  // Above read committed, a query also misses the commits since its transaction's first statement.
  const isAsIfFirst = before.get(identity)?.response !== undefined && matches(before);
  const snapshotStep = isAsIfFirst ? read.beginStep : read.step;
  const stale = create("stale read", ({ commitStep }) => commitStep > snapshotStep);
  const fresh = create("fresh read", ({ commitStep }) => commitStep <= read.responseStep);
  return [...stale, ...fresh];
}

/**
 * Drops the writes that change no column that a statement names, unless no others remain. Sorts the rest by the number
 * of such columns that they name too, because the updates of one row in a transaction share their changes.
 */
function selectLikeliest(
  { tables }: Race,
  { access: { words } }: TracedExchange,
  writes: readonly Write[],
): readonly Write[] {
  const scored = writes.map((write) => {
    const { table, changes, exchange } = write;
    const columns = [...new Set(changes.flatMap(getChangedColumns))]
      .map((column) => tables[table]?.columns[column] ?? "")
      .filter((name) => words.has("*") || words.has(name));
    const addsOrRemovesRow = changes.some(({ before, after }) => !before || !after);
    const score = columns.filter((name) => exchange.access.words.has(name)).length;
    return { write, score, isVisible: addsOrRemovesRow || columns.length > 0 };
  });
  const visible = scored.filter(({ isVisible }) => isVisible);
  return (visible.length > 0 ? visible : scored)
    .sort((one, other) => other.score - one.score)
    .map(({ write }) => write);
}
