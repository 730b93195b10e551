import { describeStatement } from "../../sql/describe.ts";
import { isPlainSelect } from "../../sql/row-effects.ts";
import type { FailureAnalysis } from "./analysis.ts";
import { differsInSerialOrder, type ExchangeMap, indexExchanges } from "./dependencies.ts";
import { getErrorCode, type TracedExchange } from "./exchanges.ts";
import { mayLockRowOf } from "./lock-waits.ts";
import { mayAffect, mayShareRow, type Write } from "./writes.ts";

/**
 * Returns the indexes of the steps that a folded trace keeps: those that may access a row that another call accesses
 * too, with a write on at least one side, and those that begin or end a transaction, wait, fail or have unknown effects.
 */
export function findSharedSteps(analysis: FailureAnalysis): ReadonlySet<number> {
  const { exchanges, writes, dependencies } = analysis;
  const shared = new Set([
    ...exchanges.filter((exchange) => isStructural(analysis, exchange)),
    ...dependencies.map(({ read }) => read),
    ...dependencies.flatMap((dependency) => dependency.writes.map(({ exchange }) => exchange)),
  ]);
  const constant = findConstantExchanges(analysis);
  const writers = new Set(writes.map(({ exchange }) => exchange));
  // A write that changed nothing, or that was rolled back, has still searched for rows.
  const readsRowOf = (exchange: TracedExchange, write: Write) =>
    !constant.has(exchange) &&
    exchange.access.references.some(
      (use) =>
        (use.action === "read" || (use.action !== "insert" && !writers.has(exchange))) &&
        mayAffect(write, use),
    );
  for (const write of writes) {
    const isForeign = ({ call }: TracedExchange) => call !== write.exchange.call;
    const partners = [
      ...writes
        .filter((other) => isForeign(other.exchange) && mayShareRow(write, other))
        .map(({ exchange }) => exchange),
      ...exchanges.filter((exchange) => isForeign(exchange) && readsRowOf(exchange, write)),
    ];
    for (const exchange of partners) shared.add(exchange).add(write.exchange);
  }
  for (const wait of exchanges.filter(({ step, responseStep }) => responseStep > step))
    for (const holder of exchanges) if (mayBlock(holder, wait)) shared.add(holder);
  return new Set([...shared].map(({ step }) => step));
}

function isStructural({ steps }: FailureAnalysis, exchange: TracedExchange): boolean {
  const { call, step, responseStep, statement, access } = exchange;
  const unblocks = steps[step]?.responses.some(({ participantIndex }) => participantIndex !== call);
  if (unblocks || responseStep > step || getErrorCode(exchange) !== undefined) return true;
  if (statement.begin !== undefined) return true;
  if (access.references.length > 0) return false;
  if (["session-only", "release"].includes(describeStatement(statement.text).kind)) return false;
  // The result of an application race lists only the tables that change, so a query may name none of them.
  return !isPlainSelect(statement.text);
}

/** Returns the statements that every serial order sends too, and for which it gets the same response. */
function findConstantExchanges({
  serial,
  exchanges,
}: FailureAnalysis): ReadonlySet<TracedExchange> {
  if (!serial.isComplete) return new Set();
  const orders = serial.executions.map(indexExchanges);
  const isSame = (exchange: TracedExchange, order: ExchangeMap) =>
    exchange.response &&
    order.get(exchange.identity)?.response &&
    !differsInSerialOrder(exchange, exchanges, order);
  return new Set(exchanges.filter((exchange) => orders.every((order) => isSame(exchange, order))));
}

function mayBlock(holder: TracedExchange, wait: TracedExchange): boolean {
  const { call, step, endStep } = holder;
  return (
    call !== wait.call && step <= wait.step && endStep >= wait.step && mayLockRowOf(holder, wait)
  );
}
