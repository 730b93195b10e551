import { existsSync } from "node:fs";
import { isWithheld, type Run } from "@receipts/formats/engine/manifest.ts";
import { listRunOutputs } from "../../paths/outputs.ts";
import { findWithheldFiles, listPrivateSources } from "../../privacy/withheld-files.ts";
import { inRoot, root } from "../../project.ts";
import { type AcceptPass, isSelected } from "../pass.ts";
import type { Offer } from "./offers.ts";

/** Returns the added runs that `accept` would execute only to refuse them for their new inputs. Flags are judged afterwards. */
export function findWaitingRuns(runs: readonly Run[], pass: AcceptPass): readonly Offer[] {
  const { publish, withhold } = pass.settings;
  const added = runs.filter(
    (run) => isSelected(pass, run.id) && listRunOutputs(run).every((it) => !it.digest),
  );
  if (pass.previewOnly || publish.length + withhold.length > 0 || added.length === 0) return [];
  const withheld = findWithheldFiles(runs, root).inputs;
  const isNew = (name: string) => withheld.get(name)?.isUndecided && existsSync(inRoot(name));
  return added.flatMap((run) => {
    const inputs = listPrivateSources(run, withheld);
    const isOpen =
      inputs.length > 0 && inputs.every(isNew) && !listRunOutputs(run).some(isWithheld);
    return isOpen && !run.recorded ? { run, sources: inputs, inputs, outputs: [], others: [] } : [];
  });
}
