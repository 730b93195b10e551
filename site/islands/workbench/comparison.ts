import { findJsonDifferences } from "@receipts/formats/json/json-difference.ts";
import { createVerdictBadge, type Markup } from "@receipts/markup/markup.ts";
import { workbenchMessages } from "../../i18n/en/workbench.ts";
import { compareBytes } from "../rerun/compare-bytes.ts";
import { pageLanguage } from "../widget/define.ts";
import { fetchBytes } from "../widget/load.ts";
import type { WorkbenchRun } from "./plan.ts";
import type { InputChange } from "./texts.ts";

const messages = workbenchMessages[pageLanguage];

/** Compares a result with the published one. If the reader has changed the inputs, a difference is not a failure. */
export async function renderComparison(
  bytes: Uint8Array<ArrayBuffer>,
  changes: readonly InputChange[],
  { output: { path, url } }: WorkbenchRun,
): Promise<Markup> {
  const editedNotice = [
    createVerdictBadge("edited", messages.edited),
    ` ${messages.changedInputs(changes)} `,
  ];
  if (changes.includes("batch") || changes.includes("generated")) return editedNotice;
  const published = await fetchBytes(url, { cache: "no-cache" }).catch(() => undefined);
  if (published === undefined) {
    const badge = [createVerdictBadge("unknown", messages.notComparedBadge), " "];
    return [changes.length > 0 ? editedNotice : badge, messages.notComparedText(path)];
  }
  if (changes.length > 0)
    return [editedNotice, differsOnlyInDigests(published, bytes) ? messages.onlyDigestsDiffer : ""];
  const { verdict } = await compareBytes(path, published, bytes);
  return verdict === "good"
    ? [
        createVerdictBadge("good", messages.matchesBadge),
        ` ${messages.matchesText(path, bytes.length)}`,
      ]
    : [createVerdictBadge("bad", messages.differsBadge), ` ${messages.differsText(path)}`];
}

/** Checks whether two results are equal except for the digests of their inputs. */
function differsOnlyInDigests(published: Uint8Array, actual: Uint8Array): boolean {
  return findJsonDifferences(parseJson(published), parseJson(actual)).every(({ pointer }) =>
    /^\/(?:sources\/\d+|batch)\/sha256$/.test(pointer),
  );
}

function parseJson(bytes: Uint8Array): unknown {
  return JSON.parse(new TextDecoder().decode(bytes));
}
