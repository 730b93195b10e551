import { readFileSync } from "node:fs";
import type { Source } from "yichus";

/**
 * One concurrency model, written both in Bosatsu for our model checker and in Promela for the SPIN model checker. All
 * of its properties hold.
 */
export type ModelCase = {
  readonly sources: readonly Source[];
  readonly scenario: string;
  /** The name of the Promela file in this directory. `size` is the value of its parameter N. */
  readonly promelaFile: string;
  readonly size: number;
  /** Absent if no formula gives the count. */
  readonly interleavings?: bigint;
  /** Whether both checkers must store the same number of states, because neither can reduce the model. */
  readonly hasSameStates: boolean;
};

/**
 * Returns the demo's model of a transactional outbox, with `size` writers and one relay. The relay reads only below
 * the watermark, the transaction id below which every transaction has finished.
 */
export function createOutboxCase(size: number): ModelCase {
  const demo = new URL("../../content/demos/interleaving/outbox/", import.meta.url);
  const handlers = [...Array.from({ length: size }, () => "record"), "relay_below_watermark"];
  return {
    sources: ["outbox.bosatsu", "outbox.properties.bosatsu"].map((path) => ({
      path,
      text: readFileSync(new URL(path, demo), "utf8"),
    })),
    scenario: buildScenario(handlers, ["no event is skipped", "both events are delivered"]),
    promelaFile: "outbox.pml",
    size,
    interleavings: countInterleavings(size + 1, 2),
    hasSameStates: true,
  };
}

/** Returns a model in which `size` operations add different amounts to one counter. */
export function createCounterCase(size: number): ModelCase {
  return {
    sources: [counterSource],
    scenario: buildScenario(Array.from({ length: size }, () => "add_computed")),
    promelaFile: "counter.pml",
    size,
    interleavings: countInterleavings(size, 3),
    hasSameStates: false,
  };
}

/** Returns a model in which `size` withdrawals take a lock or return early, so that its interleavings differ in length. */
export function createWithdrawalsCase(size: number): ModelCase {
  const operations = Array.from({ length: size }, (_, index) => ({
    id: `o${index}`,
    operation: "withdraw",
    input: String(index + 1),
  }));
  return {
    sources: [buildWithdrawalsSource(Math.floor((size * (size + 1)) / 4))],
    scenario: JSON.stringify({ schema: "yichus.scenario/1", operations }),
    promelaFile: "withdrawals.pml",
    size,
    hasSameStates: false,
  };
}

/** Builds the scenario JSON. Operation n gets the input 2^n, so that no two sets of amounts have the same sum. */
function buildScenario(handlers: readonly string[], properties?: readonly string[]): string {
  const operations = handlers.map((operation, index) => ({
    id: `o${index}`,
    operation,
    input: String(2 ** index),
  }));
  return JSON.stringify({ schema: "yichus.scenario/1", operations, properties });
}

function countInterleavings(operations: number, steps: number): bigint {
  return factorial(operations * steps) / factorial(steps) ** BigInt(operations);
}

function factorial(count: number): bigint {
  return count <= 1 ? 1n : BigInt(count) * factorial(count - 1);
}

const counterSource = {
  path: "counter.bosatsu",
  text: `package Counter

from Yichus/IO import IO, bind, cell, pure, read, transaction, write
from Yichus/Interleaving import Property, AlwaysAtEnd, Sometimes

export (add_computed, properties)
exposes (Yichus/IO, Yichus/Interleaving)

counter = cell("counter", 0)

# Three steps: read, compute, write.
def add_computed(by: Int) -> IO[Unit]:
  seen <- counter.read().bind()
  sum <- transaction(pure(seen.add(by))).bind()
  counter.write(sum)

def is_above(limit: Int) -> IO[Bool]:
  now <- counter.read().bind()
  pure(cmp_Int(now, limit) matches GT)

properties: List[Property] = [
  AlwaysAtEnd("something is added", is_above(0)),
  Sometimes("more than one was added", is_above(1)),
]
`,
};

function buildWithdrawalsSource(funds: number): Source {
  return {
    path: "withdrawals.bosatsu",
    text: `package Withdrawals

from Yichus/IO import IO, await, bind, cell, pure, read, transaction, write
from Yichus/Interleaving import Property, Always, Sometimes

export (withdraw, properties)
exposes (Yichus/IO, Yichus/Interleaving)

balance = cell("balance", ${funds})
locked = cell("locked", False)

lock = transaction(locked.await(held -> held matches False).bind(_ -> locked.write(True)))

def if_covered(amount: Int, next: Int -> IO[Unit]) -> IO[Unit]:
  seen <- balance.read().bind()
  match cmp_Int(seen, amount):
    case LT: pure(())
    case _: next(seen)

# One, four or five steps: check, lock, check again, write, unlock.
def withdraw(amount: Int) -> IO[Unit]:
  _ <- if_covered(amount)
  _ <- lock.bind()
  _ <- if_covered(amount, seen -> balance.write(seen.sub(amount))).bind()
  locked.write(False)

properties: List[Property] = [
  Always("no overdraft", balance.read().bind(now -> pure(cmp_Int(now, -1) matches GT))),
  Sometimes("all is withdrawn", balance.read().bind(now -> pure(now matches 0))),
]
`,
  };
}
