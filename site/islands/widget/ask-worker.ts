import type { CallOf, FromWorker, Protocol, ToWorker } from "../../workers/protocol.ts";
import { NoAnswer } from "./failure.ts";

/** The progress callback and timeouts of a call. */
export type CallOptions<Stage> = {
  readonly onStage?: (stage: Stage) => void;
  /** The time limit of the whole call. */
  readonly limitMilliseconds?: number;
  /** Returns how long to wait for the next message after a stage, or before the first. */
  readonly silenceMilliseconds?: (since: Stage | undefined) => number;
};

export type WorkerClient<Messages extends Protocol> = {
  /**
   * Calls the worker. Rejects with `NoAnswer`. A timeout ends the worker, which is the only way to interrupt
   * it, so all pending calls reject too.
   */
  readonly ask: <Tag extends keyof Messages["answers"]>(
    call: CallOf<Messages, Tag>,
    options?: CallOptions<Messages["stage"]>,
  ) => Promise<Messages["answers"][Tag]>;
  /** Ends the worker, whatever it is doing. */
  readonly end: () => void;
  /** Whether it has ended, in whichever way. */
  readonly hasEnded: () => boolean;
};

/** Returns a client of the worker. Aborting `stopped` ends the worker, after which every call rejects. */
export function clientOf<Messages extends Protocol>(
  worker: Worker,
  stopped?: AbortSignal,
): WorkerClient<Messages> {
  const life = new AbortController();
  const end = (why: NoAnswer): void => {
    worker.terminate();
    life.abort(why);
  };
  const stop = () => end(new NoAnswer({ tag: "stopped" }));
  // The reader may have pressed Stop while the code was loading.
  if (stopped?.aborted === true) stop();
  stopped?.addEventListener("abort", stop);
  worker.addEventListener("error", (event) => {
    event.preventDefault();
    end(
      new NoAnswer({ tag: "broken", message: event.message || "its script could not be loaded" }),
    );
  });
  worker.addEventListener("messageerror", () =>
    end(new NoAnswer({ tag: "broken", message: "its answer could not be read" })),
  );
  return {
    ask: asking(worker, end, life.signal),
    end: stop,
    hasEnded: () => life.signal.aborted,
  };
}

/** Returns a client that starts its worker on the first call, and again after the worker has ended. */
export function restartingClient<Messages extends Protocol>(
  start: () => Worker,
): Pick<WorkerClient<Messages>, "ask" | "end"> {
  let client: WorkerClient<Messages> | undefined;
  return {
    ask: (call, options) => {
      if (client === undefined || client.hasEnded()) client = clientOf<Messages>(start());
      return client.ask(call, options);
    },
    end: () => client?.end(),
  };
}

function asking<Messages extends Protocol>(
  worker: Worker,
  end: (why: NoAnswer) => void,
  ended: AbortSignal,
): WorkerClient<Messages>["ask"] {
  let last = 0;
  return async <Tag extends keyof Messages["answers"]>(
    call: CallOf<Messages, Tag>,
    options: CallOptions<Messages["stage"]> = {},
  ) => {
    ended.throwIfAborted();
    last += 1;
    const id = last;
    const { promise, resolve, reject } = Promise.withResolvers<Messages["answers"][Tag]>();
    const clocks = startTimeouts(options, end);
    const done = new AbortController();
    const { signal } = done;
    const hear = ({ data }: MessageEvent<FromWorker<Messages, Tag>>): void => {
      if (data.id !== id) return;
      if (data.tag === "answer") resolve(data.answer);
      if (data.tag === "broken") reject(new NoAnswer({ tag: "broken", message: data.message }));
      if (data.tag !== "stage") return;
      clocks.renew(data.stage);
      options.onStage?.(data.stage);
    };
    worker.addEventListener("message", hear, { signal });
    ended.addEventListener("abort", () => reject(ended.reason), { signal });
    worker.postMessage({ id, call } satisfies ToWorker<Messages>);
    return promise.finally(() => {
      done.abort();
      clocks.stop();
    });
  };
}

/** Ends the worker when one of the limits has passed. */
function startTimeouts<Stage>(
  { limitMilliseconds, silenceMilliseconds }: CallOptions<Stage>,
  end: (why: NoAnswer) => void,
) {
  const clock = (milliseconds: number | undefined) =>
    milliseconds === undefined
      ? undefined
      : setTimeout(
          () => end(new NoAnswer({ tag: "time", seconds: milliseconds / 1000 })),
          milliseconds,
        );
  const whole = clock(limitMilliseconds);
  let silence = clock(silenceMilliseconds?.(undefined));
  return {
    renew: (since: Stage) => {
      clearTimeout(silence);
      silence = clock(silenceMilliseconds?.(since));
    },
    stop: () => {
      clearTimeout(whole);
      clearTimeout(silence);
    },
  };
}
