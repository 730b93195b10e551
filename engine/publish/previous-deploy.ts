import { setTimeout } from "node:timers/promises";
import {
  type DeployDiff,
  type DeployedManifest,
  decodeDeployedManifest,
  diffManifests,
  type RunChange,
} from "@receipts/formats/engine/deploy-diff.ts";
import { type DeployHistory, decodeHistory } from "@receipts/formats/engine/history.ts";
import { encodeManifest, isWithheld, type RunOutput } from "@receipts/formats/engine/manifest.ts";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { z } from "zod";
import { type PublishedCopy, placeOf } from "../audit/standalone/index.ts";
import { sha256 } from "../bytes.ts";
import { toPublicManifest } from "../privacy/withheld-inputs.ts";
import { findDifferences } from "../runs/comparison/differences.ts";
import type { RerunResult } from "../runs/report/rerun-result.ts";
import type { PublishedResults } from "./published-results.ts";

/** The deploy that is live while another one is built. */
export type PreviousDeploy = {
  readonly copy: PublishedCopy;
  /** Omitted if this commit cannot read it. */
  readonly manifest?: DeployedManifest;
  readonly sha256: string;
  readonly history: DeployHistory;
};

/** The host of the previous deploy does not respond. The message names the fix. */
export class NoResponseError extends Error {}

const noHistory: DeployHistory = { schema: "receipts.history/1", volatile: true, deploys: [] };

const triesMax = 3;
const pauseSeconds = 10;

/**
 * Reads the previous deploy from a URL or a directory, if there is one. It may come from a newer commit, so an
 * unreadable document is reported and skipped. Throws if the host does not respond: a retry can still save the history.
 */
export async function readPreviousDeploy(
  location: string,
  { log, pause = pauseSeconds }: { readonly log: (line: string) => void; readonly pause?: number },
): Promise<PreviousDeploy | undefined> {
  const copy = await placeOf(location);
  const [manifestBytes, historyBytes] = await Promise.all(
    ["deploy-manifest.json", "history.json"].map((name) => readWithRetries(copy, name, pause)),
  );
  if (manifestBytes === undefined) return undefined;
  const read = <Document>(name: string, decode: () => Document, consequence: string) => {
    try {
      return decode();
    } catch (error) {
      const reason = error instanceof z.ZodError ? z.prettifyError(error) : String(error);
      log(
        `${name} of the previous deploy cannot be read, so ${consequence}: ${copy.address}: ${reason}`,
      );
      return undefined;
    }
  };
  const manifest = read(
    "deploy-manifest.json",
    () => decodeDeployedManifest(manifestBytes.toString("utf8")),
    "changes since that deploy are not shown",
  );
  const history =
    historyBytes &&
    read(
      "history.json",
      () => decodeHistory(historyBytes.toString("utf8")),
      "the history starts over",
    );
  return {
    copy,
    sha256: sha256(manifestBytes),
    ...(manifest === undefined ? {} : { manifest }),
    history: history ?? noHistory,
  };
}

async function readWithRetries(
  copy: PublishedCopy,
  name: string,
  pause: number,
): Promise<Buffer | undefined> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      const bytes = await copy.read(name);
      return bytes === undefined ? undefined : Buffer.from(bytes);
    } catch (cause) {
      const reason = getErrorMessage(cause);
      const message = `cannot fetch the previous deploy: ${copy.address}${name}: ${reason}. Retry later, or build without --previous to start a new history.`;
      if (attempt === triesMax) throw new NoResponseError(message, { cause });
      await setTimeout(pause * 1000);
    }
  }
}

/** The previous deploy, and the changes since then. */
export type DeployComparison = {
  readonly previous: PreviousDeploy | undefined;
  readonly diff: DeployDiff;
};

/** Returns the changes since a deploy, with JSON pointers where the old output can still be read. */
export async function compareWithPreviousDeploy(
  previous: PreviousDeploy | undefined,
  results: PublishedResults,
): Promise<DeployComparison> {
  const { executions, unavailable } = results;
  const after = toPublicManifest(results.after, results.withheld);
  const { unchanged, runs } = diffManifests(previous?.manifest, after);
  const detailedRuns = await Promise.all(
    runs.map(async (runDiff) => {
      const outputs = executions.get(runDiff.id) ?? unavailable.get(runDiff.id);
      const withheld = after.runs.find(({ id }) => id === runDiff.id)?.products.filter(isWithheld);
      const changes = runDiff.changes.map(async (change) => {
        const bytes = change.part === "product" ? outputs?.products.get(change.name) : undefined;
        if (previous === undefined || bytes === undefined) return change;
        if (withheld?.some(({ name }) => name === change.name)) return change;
        return withDifferences(previous.copy, { id: runDiff.id, change, bytes });
      });
      return { ...runDiff, changes: await Promise.all(changes) };
    }),
  );
  const diff: DeployDiff = {
    schema: "receipts.diff/1",
    volatile: true,
    before: previous?.manifest === undefined ? null : { sha256: previous.sha256 },
    after: { sha256: sha256(Buffer.from(encodeManifest(after))) },
    unchanged,
    runs: detailedRuns,
  };
  return { previous, diff };
}

type ChangedOutput = { readonly id: string; readonly change: RunChange; readonly bytes: Buffer };

/** Adds the differing values to a change, if the old output matches the old manifest's digest. */
async function withDifferences(
  copy: PublishedCopy,
  { id, change, bytes }: ChangedOutput,
): Promise<RunChange> {
  const old = await copy.read(`artifacts/${id}/${change.name}`).catch(() => undefined);
  if (old === undefined || sha256(Buffer.from(old)) !== change.before) return change;
  const { differences, differing } = findDifferences(Buffer.from(old), bytes);
  return { ...change, differences, differing };
}

type DeployFacts = {
  readonly commit: string | null;
  readonly deployedOn: string;
  readonly log: string | null;
};

/** Returns the history with this deploy appended. */
export function appendToHistory(
  previous: PreviousDeploy | undefined,
  {
    diff,
    after,
    unavailable,
  }: { readonly diff: DeployDiff } & Pick<RerunResult, "after" | "unavailable">,
  facts: DeployFacts,
): DeployHistory {
  const products = new Map(after.runs.map((run) => [run.id, run.products]));
  const recorded = after.runs.filter((run) => run.recorded).length;
  const { deploys } = previous?.history ?? noHistory;
  return {
    ...noHistory,
    deploys: [
      ...deploys,
      {
        manifest: diff.after,
        ...facts,
        verdicts: {
          good: after.runs.length - unavailable.size,
          unavailable: unavailable.size - recorded,
          ...(recorded > 0 && { recorded }),
        },
        changed: diff.runs.flatMap(({ id, change, changes }) => {
          const isResult = changes.some(({ part }) => part !== "material");
          if (change === "changed" && !isResult) return [];
          return [{ id, change, products: listDigests(products.get(id) ?? []) }];
        }),
      },
    ],
  };
}

function listDigests(products: readonly RunOutput[]) {
  return products.flatMap(({ name, digest }) => (digest === undefined ? [] : [{ name, digest }]));
}
