import { findJsonDifferences } from "@receipts/formats/json/json-difference.ts";
import { workbenchMessages } from "../../i18n/messages/workbench.ts";
import { createVerdictBadge, type Markup } from "../../markup/markup.ts";
import { compareBytes } from "../rerun/compare-bytes.ts";
import { pageLanguage } from "../widget/define.ts";
import { fetchBytes } from "../widget/load.ts";
import type { WorkbenchRun } from "./plan.ts";
import type { InputChange } from "./texts.ts";

const messages = workbenchMessages[pageLanguage];

/**
 * Compares a result with the published one and describes how they differ. If the reader has changed the inputs, a
 * difference is not reported as a failure.
 */
export async function renderComparison(
  bytes: Uint8Array<ArrayBuffer>,
  changes: readonly InputChange[],
  { product: { path, url } }: WorkbenchRun,
): Promise<Markup> {
  const edited = [
    createVerdictBadge("edited", messages.edited),
    ` ${messages.changedInputs(changes)} `,
  ];
  if (changes.includes("batch") || changes.includes("generated")) return edited;
  const deployed = await fetchBytes(url, { cache: "no-cache" });
  if (changes.length > 0) return [edited, describeFirstDifference(deployed, bytes)];
  const { verdict } = await compareBytes(path, deployed, bytes);
  return verdict === "good"
    ? [createVerdictBadge("good", messages.same), ` ${messages.sameText(path, bytes.length)}`]
    : [createVerdictBadge("bad", messages.other), ` ${messages.otherText(path)}`];
}

/** Describes the first difference, apart from the digests of the inputs. */
function describeFirstDifference(deployed: Uint8Array, actual: Uint8Array): string {
  const first = findJsonDifferences(parseJson(deployed), parseJson(actual)).find(
    ({ pointer }) => !/^\/(?:sources\/\d+|batch)\/sha256$/.test(pointer),
  );
  if (first === undefined) return messages.onlyDigests;
  const truncate = (text = messages.absent) => (text.length <= 60 ? text : `${text.slice(0, 60)}…`);
  return messages.firstDifference(first.pointer, truncate(first.before), truncate(first.after));
}

function parseJson(bytes: Uint8Array): unknown {
  return JSON.parse(new TextDecoder().decode(bytes));
}
