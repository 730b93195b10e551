import os from "node:os";

/** Returns the facts about this machine that can change a result or its speed. */
export function describeMachine() {
  return {
    system: os.type(),
    release: os.release(),
    architecture: os.arch(),
    processor: os.cpus()[0]?.model.trim() ?? "unknown",
    processors: os.availableParallelism(),
    memoryBytes: os.totalmem(),
  };
}
