import { readFileSync } from "node:fs";
import type { Source } from "../../solver/bosatsu/tree/source.ts";
import { factorial } from "../../solver/orders/subset-table.ts";

/** One model, written for the solver and for SPIN. Every property of it holds. */
export type Case = {
  readonly sources: readonly Source[];
  readonly scenario: string;
  /** The Promela file in this folder, and its N. */
  readonly promela: string;
  readonly size: number;
  readonly interleavings: bigint;
  /** Whether operations can reach one position, so that the solver needs fewer states than SPIN. */
  readonly isReduced: boolean;
};

/** Returns the demo's outbox with `size` writers and the relay that stays below the watermark. */
export function outbox(size: number): Case {
  const demo = new URL("../../content/demos/interleaving/outbox/", import.meta.url);
  const handlers = [...Array.from({ length: size }, () => "record"), "relay_below_watermark"];
  return {
    sources: ["outbox.bosatsu", "outbox.properties.bosatsu"].map((path) => ({
      path,
      text: readFileSync(new URL(path, demo), "utf8"),
    })),
    scenario: scenarioOf(handlers, ["no event is skipped", "both events are delivered"]),
    promela: "outbox.pml",
    size,
    interleavings: interleavingsOf(size + 1, 2),
    isReduced: false,
  };
}

/** Returns `size` operations that add different amounts to one counter. */
export function counter(size: number): Case {
  return {
    sources: [counterSource],
    scenario: scenarioOf(Array.from({ length: size }, () => "add_computed")),
    promela: "counter.pml",
    size,
    interleavings: interleavingsOf(size, 3),
    isReduced: true,
  };
}

/** Gives operation n the input 2^n, so that no two sets of amounts have the same sum. */
function scenarioOf(handlers: readonly string[], properties?: readonly string[]): string {
  const operations = handlers.map((operation, at) => ({
    id: `o${at}`,
    operation,
    input: String(2 ** at),
  }));
  return JSON.stringify({ schema: "yichus.scenario/1", operations, properties });
}

function interleavingsOf(operations: number, steps: number): bigint {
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
