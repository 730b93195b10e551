import type { Run } from "@receipts/formats/engine/manifest.ts";
import { type Execution, readAcceptedOutputs, readInputs } from "receipts/runs/index.ts";
import { root } from "../../scripts/common/paths.ts";

/** Returns a run's accepted (recorded) outputs as if the run had just been executed. `materials` holds its inputs. */
export async function loadAcceptedExecution(run: Run): Promise<Execution> {
  const outputs = readAcceptedOutputs(run);
  if (outputs === undefined) throw new Error(`${run.id} lacks some accepted outputs`);
  return {
    ...outputs,
    // The inputs of a recorded run may have changed or moved since.
    materials: run.recorded ? new Map() : readInputs(run, root),
    usage: { startedOn: "2026-01-01T00:00:00.000Z", durationMs: 1, peakMemoryBytes: 2 },
    exitCode: run.exitCode,
    undeclared: [],
  };
}
