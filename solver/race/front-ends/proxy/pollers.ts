import { setTimeout as sleep } from "node:timers/promises";
import { UndecidedError } from "../../common/problem.ts";
import type { RaceSchema } from "../../database/schema.ts";
import { isReadOnlyQuery } from "../../sql/hazards.ts";
import { toStatementShape } from "../../sql/literals.ts";
import { runOutsideCalls } from "./between-interleavings.ts";
import type { ProxyState } from "./proxy-state.ts";

const checkIntervalMs = 10;

/** Watches the idle application for `ms` milliseconds, and returns the statements it sends that a call could notice. */
export async function watchIdle(proxy: ProxyState, ms: number): Promise<readonly string[]> {
  const texts = new Set<string>();
  // On a busy machine, count time only while this process is running and the application is not waiting for the
  // server.
  const watch = async () => {
    for (
      let [idleMs, totalMs] = [0, 0];
      idleMs < ms && totalMs < 4 * ms;
      totalMs += checkIntervalMs
    ) {
      await sleep(checkIntervalMs);
      if ([...proxy.links].every((link) => link.isIdle())) idleMs += checkIntervalMs;
    }
  };
  await runOutsideCalls(proxy, watch, (text) => void texts.add(text));
  return [...texts];
}

/**
 * Lets the application's background polling queries run without being scheduled. Throws `UndecidedError` if one of
 * them may write or lock.
 */
export function allowPollers(
  proxy: ProxyState,
  texts: readonly string[],
  schema: RaceSchema,
): void {
  const [firstWrite] = texts
    .filter((text) => !isReadOnlyQuery(text, schema.code.functions))
    .map(toStatementShape)
    .sort();
  if (firstWrite !== undefined) {
    throw new UndecidedError({
      code: "background_write",
      message: `the application writes or locks while no call is running; turn its job runners and pollers off: ${firstWrite}`,
    });
  }
  for (const text of texts) proxy.pollingShapes.add(toStatementShape(text));
}
