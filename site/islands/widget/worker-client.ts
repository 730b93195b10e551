import { taskMessages } from "../../i18n/en/task.ts";
import type {
  RequestMessage,
  ResponseMessage,
  WorkerCall,
  WorkerProtocol,
} from "../../workers/protocol.ts";
import { pageLanguage } from "./define.ts";
import { WorkerCallError } from "./failure.ts";

/** The progress callback and timeouts of a call. */
export type CallOptions<Stage> = {
  readonly onStage?: (stage: Stage) => void;
  /** The time limit of the whole call. */
  readonly limitMilliseconds?: number;
  /** Returns how long to wait for the worker's next message. `lastStage` is undefined before the first message. */
  readonly idleTimeoutMs?: (lastStage: Stage | undefined) => number;
};

export type WorkerClient<WorkerMessages extends WorkerProtocol> = {
  /**
   * Calls the worker. Rejects with `WorkerCallError`. A timeout terminates the worker, which is the only way to
   * interrupt it, so all pending calls reject too.
   */
  readonly send: <Tag extends keyof WorkerMessages["responses"]>(
    call: WorkerCall<WorkerMessages, Tag>,
    options?: CallOptions<WorkerMessages["stage"]>,
  ) => Promise<WorkerMessages["responses"][Tag]>;
  /** Terminates the worker, even in the middle of a call. */
  readonly end: () => void;
  /** Returns whether the worker has ended, for any reason. */
  readonly hasEnded: () => boolean;
};

/** Creates a client for the worker. Aborting `abortSignal` terminates the worker, after which every call rejects. */
export function createWorkerClient<WorkerMessages extends WorkerProtocol>(
  worker: Worker,
  abortSignal?: AbortSignal,
): WorkerClient<WorkerMessages> {
  const lifetime = new AbortController();
  const end = (error: WorkerCallError): void => {
    worker.terminate();
    lifetime.abort(error);
  };
  const stop = () => end(new WorkerCallError({ tag: "stopped" }));
  // The reader may have pressed Stop while the code was loading.
  if (abortSignal?.aborted === true) stop();
  abortSignal?.addEventListener("abort", stop);
  worker.addEventListener("error", (event) => {
    event.preventDefault();
    end(
      new WorkerCallError({
        tag: "broken",
        message: event.message || taskMessages[pageLanguage].scriptUnavailable,
      }),
    );
  });
  worker.addEventListener("messageerror", () =>
    end(new WorkerCallError({ tag: "broken", message: "its answer could not be read" })),
  );
  return {
    send: createSendFunction(worker, end, lifetime.signal),
    end: stop,
    hasEnded: () => lifetime.signal.aborted,
  };
}

/** Returns a client that starts its worker on the first call, and again after the worker has ended. */
export function createRestartingClient<WorkerMessages extends WorkerProtocol>(
  start: () => Worker,
): Pick<WorkerClient<WorkerMessages>, "send" | "end"> {
  let client: WorkerClient<WorkerMessages> | undefined;
  return {
    send: (call, options) => {
      if (client === undefined || client.hasEnded())
        client = createWorkerClient<WorkerMessages>(start());
      return client.send(call, options);
    },
    end: () => client?.end(),
  };
}

function createSendFunction<WorkerMessages extends WorkerProtocol>(
  worker: Worker,
  end: (error: WorkerCallError) => void,
  lifetimeSignal: AbortSignal,
): WorkerClient<WorkerMessages>["send"] {
  let lastId = 0;
  return async <Tag extends keyof WorkerMessages["responses"]>(
    call: WorkerCall<WorkerMessages, Tag>,
    options: CallOptions<WorkerMessages["stage"]> = {},
  ) => {
    lifetimeSignal.throwIfAborted();
    lastId += 1;
    const id = lastId;
    const { promise, resolve, reject } = Promise.withResolvers<WorkerMessages["responses"][Tag]>();
    const timeouts = startTimeouts(options, end);
    const listenerController = new AbortController();
    const { signal } = listenerController;
    const onMessage = ({ data }: MessageEvent<ResponseMessage<WorkerMessages, Tag>>): void => {
      if (data.id !== id) return;
      if (data.tag === "response") resolve(data.response);
      if (data.tag === "broken")
        reject(new WorkerCallError({ tag: "broken", message: data.message }));
      if (data.tag !== "stage") return;
      timeouts.renew(data.stage);
      options.onStage?.(data.stage);
    };
    worker.addEventListener("message", onMessage, { signal });
    lifetimeSignal.addEventListener("abort", () => reject(lifetimeSignal.reason), { signal });
    worker.postMessage({ id, call } satisfies RequestMessage<WorkerMessages>);
    return promise.finally(() => {
      listenerController.abort();
      timeouts.stop();
    });
  };
}

/** Starts the timers that terminate the worker when a time limit is exceeded. */
function startTimeouts<Stage>(
  { limitMilliseconds, idleTimeoutMs }: CallOptions<Stage>,
  end: (error: WorkerCallError) => void,
) {
  const startTimer = (milliseconds: number | undefined) =>
    milliseconds === undefined
      ? undefined
      : setTimeout(
          () => end(new WorkerCallError({ tag: "time", seconds: milliseconds / 1000 })),
          milliseconds,
        );
  const totalTimer = startTimer(limitMilliseconds);
  let idleTimer = startTimer(idleTimeoutMs?.(undefined));
  return {
    renew: (lastStage: Stage) => {
      clearTimeout(idleTimer);
      idleTimer = startTimer(idleTimeoutMs?.(lastStage));
    },
    stop: () => {
      clearTimeout(totalTimer);
      clearTimeout(idleTimer);
    },
  };
}
