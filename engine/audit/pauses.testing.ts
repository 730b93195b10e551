import { onTestFinished, vi } from "vitest";
import { addressPlace } from "./standalone/index.ts";

/** Opens a URL, and lists the pauses after HTTP 429. Each ends when `until` resolves, instead of after its seconds. */
export function openWithShortPauses(url: string, until = async (): Promise<unknown> => undefined) {
  const pauses: number[] = [];
  const { setTimeout: startTimer } = globalThis;
  const timers = vi.spyOn(globalThis, "setTimeout");
  onTestFinished(() => timers.mockRestore());
  const copy = addressPlace(url, undefined, "", (seconds) => {
    pauses.push(seconds);
    timers.mockImplementationOnce((finish) => startTimer(() => until().then(() => finish())));
  });
  return { copy, pauses };
}
