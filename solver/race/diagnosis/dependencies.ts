import type { Race, RaceLevel, RaceResponse } from "@receipts/formats/solver/race.ts";
import { type Exchange, listExchanges, type TracedExchange } from "./exchanges.ts";
import { findSerialExecution } from "./executions.ts";
import { getChangedColumns, isEqual } from "./row-changes.ts";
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
  /** The reading call's exchanges in the serial order in which it follows the other call, by identity. */
  readonly exchangesAfterOther: ExchangeMap;
};

type ExchangeMap = ReadonlyMap<string, Exchange>;

/** The exchanges of two serial orders that differ only in whether one call runs just before or just after another. */
type SerialPair = {
  readonly other: number;
  readonly before: ExchangeMap;
  readonly after: ExchangeMap;
};

/** Compares the responses of the failing interleaving with those of the serial orders, in the order of the steps. */
export function listDependencies(
  race: Race,
  pass: RaceLevel,
  exchanges: readonly TracedExchange[],
  writes: readonly Write[],
): readonly Dependency[] {
  const calls = [...race.transactions.keys()];
  const run = (order: readonly number[]): ExchangeMap => {
    const steps = findSerialExecution(race, pass, [...new Set([...order, ...calls])])?.steps ?? [];
    return new Map(listExchanges(steps).map((exchange) => [exchange.identity, exchange]));
  };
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
      return own.flatMap((read) => findDependency(race, read, { other, before, after }, writes));
    });
  });
  return dependencies.sort((one, other) => one.read.step - other.read.step);
}

/** Returns whether two responses are equal, apart from the rows that an INSERT returns, which hold generated values. */
export function isSameResponse(one: RaceResponse, other: RaceResponse): boolean {
  if ("refused" in one || "refused" in other) return isEqual(one, other);
  return (
    one.done === other.done && (one.done.startsWith("INSERT") || isEqual(one.rows, other.rows))
  );
}

function findDependency(
  race: Race,
  read: TracedExchange,
  { other, before, after }: SerialPair,
  allWrites: readonly Write[],
): readonly Dependency[] {
  const { response, identity, access } = read;
  if (response === undefined) return [];
  const [ifFirst, ifSecond] = [before.get(identity)?.response, after.get(identity)?.response];
  const matches = (serial: RaceResponse | undefined) =>
    serial === undefined || isSameResponse(serial, response);
  const candidates = allWrites.filter(
    (write) =>
      write.exchange.call === other &&
      (access.references.length === 0 || access.references.some((use) => mayAffect(write, use))),
  );
  const create = (kind: Dependency["kind"], isCause: (write: Write) => boolean) => {
    const [serialResponse, opposite] =
      kind === "stale read" ? [ifSecond, ifFirst] : [ifFirst, ifSecond];
    if (serialResponse === undefined || matches(serialResponse)) return [];
    const writes = selectLikeliest(race, read, candidates.filter(isCause));
    const [write] = writes;
    if (write === undefined) return [];
    const evidence = { serialResponse, isExact: matches(opposite), exchangesAfterOther: after };
    return [{ read, kind, other, write, writes, ...evidence }];
  };
  // Above read committed, a query also misses the commits since its transaction's first statement.
  const snapshotStep = ifFirst !== undefined && matches(ifFirst) ? read.beginStep : read.step;
  const stale = create("stale read", ({ commitStep }) => commitStep > snapshotStep);
  const fresh = create("fresh read", ({ commitStep }) => commitStep <= read.responseStep);
  return [...stale, ...fresh];
}

/** Drops the writes that change no column that a statement names, unless no others remain. */
function selectLikeliest(
  { tables }: Race,
  { access: { words } }: TracedExchange,
  writes: readonly Write[],
): readonly Write[] {
  const visible = writes.filter(({ table, changes }) =>
    changes.some(
      (change) =>
        change.before === undefined ||
        change.after === undefined ||
        words.has("*") ||
        getChangedColumns(change).some((column) => words.has(tables[table]?.columns[column] ?? "")),
    ),
  );
  return visible.length > 0 ? visible : writes;
}
