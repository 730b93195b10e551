import type { Run } from "@receipts/formats/engine/manifest.ts";
import { defaultLanguage } from "@receipts/formats/site/languages.ts";
import { getRaceLabels } from "../i18n/en/race-labels.ts";
import { findOutputName } from "./runs.ts";

/** Returns the diagram that opens a run's page: a model checker's schedule, or the player of a race that has labels. */
export function findRunDiagram(run: Run): "schedule" | "race" | undefined {
  const writes = (schema: string) => findOutputName(run, schema) !== undefined;
  if (writes("yichus.interleaving/1")) return "schedule";
  const hasLabels = getRaceLabels(defaultLanguage, run.id) !== undefined;
  return writes("yichus.race/1") && hasLabels ? "race" : undefined;
}
