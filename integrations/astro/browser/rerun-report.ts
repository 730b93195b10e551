import { sha256Hex } from "@receipts/formats/text/digest.ts";
import type { Messages } from "receipts/presentation/language/english.ts";
import { removeAnnouncements } from "receipts/results/announcements.ts";
import type { Plan } from "../rerun/plan.ts";
import { createElement } from "./elements.ts";
import type { FinishedJob } from "./rerun-job.ts";

/** The rest of an output or an error is not shown. The comparison covers every byte. */
const shownCharactersMax = 20_000;

export type MessageKey = Extract<keyof Messages, `rerun${string}`>;
export type Format = (
  key: MessageKey,
  values?: Readonly<Record<string, string | number>>,
) => string;

/** What `Rerun` shows of a run. */
export type Report = {
  readonly state: "idle" | "running" | "same" | "different" | "edited" | "failed";
  readonly status: string;
  /** What went wrong, directly below the status. */
  readonly problem?: Node;
  readonly outputs?: readonly Node[];
  /** The views of the reader's own result. */
  readonly drawing?: Element;
};

/** Compares a job's outputs with the published ones. */
export async function describeOutcome(
  plan: Plan,
  { exitCode, outputs: written, isEdited }: FinishedJob,
  format: Format,
): Promise<Report> {
  const digests = new Map(plan.outputs.map(({ name, sha256 }) => [name, sha256]));
  const names = new Set([...digests.keys(), ...(isEdited ? written.keys() : [])]);
  const files = await Promise.all(
    [...names].map(async (name) => {
      const bytes = written.get(name);
      return { name, bytes, label: await compareOutput(bytes, digests.get(name)) };
    }),
  );
  const outputs = files
    .filter(({ bytes, label }) => bytes?.length !== 0 || label === "rerunOutputChanged")
    .flatMap(({ name, bytes, label }, index): HTMLElement[] => {
      const title = [createElement("code", name), " · ", format(label)];
      const text = bytes && decodeOutput(bytes, format);
      const shown =
        text && plan.notebook && name === "stdout.txt" ? removeAnnouncements(text) : text;
      const content = shown === undefined ? [] : [createListing(shown, format)];
      // Below views, the outputs share one fold.
      if (plan.viewsUrl !== undefined) return [createElement("p", ...title), ...content];
      const fold = createElement("details", createElement("summary", ...title), ...content);
      return [Object.assign(fold, { open: index === 0 })];
    });
  const isSameCode = exitCode === plan.exitCode;
  if (!isSameCode)
    outputs.push(
      createElement("p", format("rerunExitCode", { exitCode, published: plan.exitCode })),
    );
  if (isEdited) return { state: "edited", status: format("rerunEdited"), outputs };
  if (isSameCode && files.every(({ label }) => label === "rerunOutputSame"))
    return { state: "same", status: format("rerunSame"), outputs };
  const problem = createElement("p", format("rerunDifferentCauses"));
  return { state: "different", status: format("rerunDifferent"), problem, outputs };
}

export function createListing(text: string, format: Format): HTMLElement {
  const omitted = text.length - shownCharactersMax;
  const note = omitted > 0 ? `\n${format("rerunOmitted", { count: omitted })}` : "";
  const listing = createElement("pre", text.slice(0, shownCharactersMax), note);
  listing.tabIndex = 0;
  return listing;
}

async function compareOutput(bytes?: Uint8Array, sha256?: string): Promise<MessageKey> {
  if (bytes === undefined) return "rerunOutputMissing";
  if (sha256 === undefined) return "rerunOutputNew";
  return (await sha256Hex(bytes)) === sha256 ? "rerunOutputSame" : "rerunOutputChanged";
}

function decodeOutput(bytes: Uint8Array, format: Format): string {
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    return format("rerunBinary", { bytes: bytes.length });
  }
}
