import { jsonDifferences } from "@receipts/formats/json/json-difference.ts";
import { workbenchWords } from "../../i18n/workbench-words.ts";
import { type Markup, mark } from "../../markup/markup.ts";
import { compareBytes } from "../rerun/compare-bytes.ts";
import { pageLanguage } from "../widget/define.ts";
import { fetchBytes } from "../widget/load.ts";
import type { PlannedRun } from "./plan.ts";
import type { Departure } from "./texts.ts";

const words = workbenchWords[pageLanguage];

/** Compares a result with the published one and describes how they differ. An edited run is never called wrong. */
export async function comparisonView(
  bytes: Uint8Array<ArrayBuffer>,
  departures: readonly Departure[],
  { product: { path, url } }: PlannedRun,
): Promise<Markup> {
  const edited = [mark("edited", words.edited), ` ${words.departs(departures)} `];
  if (departures.includes("batch") || departures.includes("generated")) return edited;
  const deployed = await fetchBytes(url, { cache: "no-cache" });
  if (departures.length > 0) return [edited, firstDifference(deployed, bytes)];
  const { verdict } = await compareBytes(path, deployed, bytes);
  return verdict === "good"
    ? [mark("good", words.same), ` ${words.sameText(path, bytes.length)}`]
    : [mark("bad", words.other), ` ${words.otherText(path)}`];
}

/** Describes the first difference, apart from the digests of the inputs. */
function firstDifference(deployed: Uint8Array, here: Uint8Array): string {
  const first = jsonDifferences(parsed(deployed), parsed(here)).find(
    ({ pointer }) => !/^\/(?:sources\/\d+|batch)\/sha256$/.test(pointer),
  );
  if (first === undefined) return words.onlyDigests;
  const short = (text = words.absent) => (text.length <= 60 ? text : `${text.slice(0, 60)}…`);
  return words.firstDifference(first.pointer, short(first.before), short(first.after));
}

function parsed(bytes: Uint8Array): unknown {
  return JSON.parse(new TextDecoder().decode(bytes));
}
