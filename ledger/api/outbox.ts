import { checkIds, relayBatch } from "../delivery/outbox.ts";
import { done } from "../outcome.ts";
import { foreignWords } from "../report/relay-text.ts";
import type { Ledger, OutboxEvent, Result } from "../types.ts";
import { failed, on } from "./result.ts";

/**
 * Passes recorded events to your consumer, in order and from where it last stopped, and returns their number.
 * Delivery is at least once: if `handle` throws, the same events come again.
 *
 *     await consume(ledger, { consumer: "mail" }, async (events) => {
 *       for (const { id, type, payload } of events) await send(id, type, payload);
 *     });
 */
export function consume(
  ledger: Ledger,
  { consumer, size = 100 }: { readonly consumer: string; readonly size?: number },
  handle: (events: readonly OutboxEvent[]) => Promise<void>,
): Promise<Result<number>> {
  return on(ledger, async (database) => {
    if (consumer === "ledger") {
      return failed(
        "consumer",
        "this consumer name is reserved for the ledger: choose another",
        consumer,
      );
    }
    const checked = await checkIds(database);
    if (!checked.ok) return failed(checked.problem.code, foreignWords(checked.problem));
    let all = 0;
    for (;;) {
      const read = await relayBatch(database, { consumer, size }, (rows) =>
        handle(
          rows.map(({ event: id, group, type, payload }) => {
            return { id, group, type, payload: JSON.parse(payload) };
          }),
        ),
      );
      all += read;
      if (read < size) return done(all);
    }
  });
}

/**
 * @deprecated Use {@link consume}.
 * @alias
 */
export const handOver: typeof consume = consume;
