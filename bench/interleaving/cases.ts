import { readFileSync } from "node:fs";
import type { Source } from "../../solver/bosatsu/tree/source.ts";
import { factorial } from "../../solver/orders/subset-table.ts";

/** One model, written both for the solver and for SPIN. All of its properties hold. */
export type ModelCase = {
  readonly sources: readonly Source[];
  readonly scenario: string;
  /** The Promela file in this directory. `size` is its parameter N. */
  readonly promela: string;
  readonly size: number;
  readonly interleavings: bigint;
  /** Whether different operations can reach the same program position, so that the solver needs fewer states than SPIN. */
  readonly isReduced: boolean;
};

/** Returns the demo's outbox model with `size` writers and the relay that reads only below the watermark. */
export function createOutboxCase(size: number): ModelCase {
  const demo = new URL("../../content/demos/interleaving/outbox/", import.meta.url);
  const handlers = [...Array.from({ length: size }, () => "record"), "relay_below_watermark"];
  return {
    sources: ["outbox.bosatsu", "outbox.properties.bosatsu"].map((path) => ({
      path,
      text: readFileSync(new URL(path, demo), "utf8"),
    })),
    scenario: buildScenario(handlers, ["no event is skipped", "both events are delivered"]),
    promela: "outbox.pml",
    size,
    interleavings: countInterleavings(size + 1, 2),
    isReduced: false,
  };
}

/** Returns `size` operations that add different amounts to one counter. */
export function createCounterCase(size: number): ModelCase {
  return {
    sources: [counterSource],
    scenario: buildScenario(Array.from({ length: size }, () => "add_computed")),
    promela: "counter.pml",
    size,
    interleavings: countInterleavings(size, 3),
    isReduced: true,
  };
}

/** Gives operation n the input 2^n, so that no two sets of amounts have the same sum. */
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
