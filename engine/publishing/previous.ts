import { setTimeout } from "node:timers/promises";
import {
  type DeployDiff,
  type DeployedManifest,
  decodeDeployedManifest,
  diffManifests,
  type RunChange,
} from "@receipts/formats/engine/deploy-diff.ts";
import { type DeployHistory, decodeHistory } from "@receipts/formats/engine/history.ts";
import { encodeManifest, type RunOutput } from "@receipts/formats/engine/manifest.ts";
import { z } from "zod";
import { type PublishedCopy, placeOf } from "../audit/standalone/index.ts";
import { publicManifest } from "../privacy/withheld-inputs.ts";
import { root } from "../project.ts";
import { differencesBetween, sha256 } from "../runs/differences.ts";
import type { Rerun } from "../runs/rerun-all.ts";

/** The deploy that is live while another one is built. */
export type Previous = {
  readonly place: PublishedCopy;
  /** Left out when this commit cannot read it: then there is nothing to compare with. */
  readonly manifest?: DeployedManifest;
  readonly sha256: string;
  readonly history: DeployHistory;
};

/** The host of the previous deploy gives no answer: the message says what to do. */
export class NoAnswer extends Error {}

const noHistory: DeployHistory = { schema: "receipts.history/1", volatile: true, deploys: [] };

const triesMax = 3;
const pauseSeconds = 10;

/**
 * Reads the previous deploy from an address or a folder; undefined when there is none. It may come from
 * a newer commit, so an unreadable document is reported and skipped. Throws when the host does not
 * answer, because a later try can still save the history.
 */
export async function readPrevious(
  typed: string,
  {
    tell,
    pause = pauseSeconds,
  }: { readonly tell: (sentence: string) => void; readonly pause?: number },
): Promise<Previous | undefined> {
  const place = await placeOf(typed);
  const [manifestBytes, historyBytes] = await Promise.all(
    ["deploy-manifest.json", "history.json"].map((name) => readOr(place, name, pause)),
  );
  if (manifestBytes === undefined) return undefined;
  const read = <Document>(name: string, decode: () => Document, lost: string) => {
    try {
      return decode();
    } catch (error) {
      const why = error instanceof z.ZodError ? z.prettifyError(error) : String(error);
      tell(`${name} of the previous deploy cannot be read, so ${lost}: ${place.address}: ${why}`);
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
    place,
    sha256: sha256(manifestBytes),
    ...(manifest === undefined ? {} : { manifest }),
    history: history ?? noHistory,
  };
}

async function readOr(
  place: PublishedCopy,
  name: string,
  pause: number,
): Promise<Buffer | undefined> {
  for (let tried = 1; ; tried += 1) {
    try {
      const bytes = await place.read(name);
      return bytes === undefined ? undefined : Buffer.from(bytes);
    } catch (cause) {
      const why = cause instanceof Error ? cause.message : String(cause);
      const message = `cannot fetch the previous deploy: ${place.address}${name}: ${why}. Retry later, or build without --previous to start a new history.`;
      if (tried === triesMax) throw new NoAnswer(message, { cause });
      await setTimeout(pause * 1000);
    }
  }
}

/** What was live before, and what is different now. */
export type SinceDeploy = { readonly previous: Previous | undefined; readonly diff: DeployDiff };

/** Returns the changes since a deploy, with JSON pointers where the old product can still be read. */
export async function sinceDeploy(
  previous: Previous | undefined,
  { after: pinned, executions, unavailable }: Pick<Rerun, "after" | "executions" | "unavailable">,
): Promise<SinceDeploy> {
  const after = publicManifest(pinned, root);
  const { unchanged, runs } = diffManifests(previous?.manifest, after);
  const explained = await Promise.all(
    runs.map(async (row) => {
      const shown = executions.get(row.id) ?? unavailable.get(row.id);
      const changes = row.changes.map(async (change) => {
        const bytes = change.part === "product" ? shown?.products.get(change.name) : undefined;
        if (previous === undefined || bytes === undefined) return change;
        return explain(previous.place, { id: row.id, change, bytes });
      });
      return { ...row, changes: await Promise.all(changes) };
    }),
  );
  const diff: DeployDiff = {
    schema: "receipts.diff/1",
    volatile: true,
    before: previous?.manifest === undefined ? null : { sha256: previous.sha256 },
    after: { sha256: sha256(Buffer.from(encodeManifest(after))) },
    unchanged,
    runs: explained,
  };
  return { previous, diff };
}

type Changed = { readonly id: string; readonly change: RunChange; readonly bytes: Buffer };

/** Adds the differing values to a change, if the old product matches the old manifest's digest. */
async function explain(place: PublishedCopy, { id, change, bytes }: Changed): Promise<RunChange> {
  const old = await place.read(`artifacts/${id}/${change.name}`).catch(() => undefined);
  if (old === undefined || sha256(Buffer.from(old)) !== change.before) return change;
  const { differences, differing } = differencesBetween(Buffer.from(old), bytes);
  return { ...change, differences, differing };
}

type DeployFacts = {
  readonly commit: string | null;
  readonly deployedOn: string;
  readonly log: string | null;
};

/** Returns the history with this deploy appended. */
export function historyWith(
  previous: Previous | undefined,
  {
    diff,
    after,
    unavailable,
  }: { readonly diff: DeployDiff } & Pick<Rerun, "after" | "unavailable">,
  facts: DeployFacts,
): DeployHistory {
  const products = new Map(after.runs.map((run) => [run.id, run.products]));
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
          unavailable: unavailable.size,
        },
        changed: diff.runs.flatMap(({ id, change, changes }) => {
          const isResult = changes.some(({ part }) => part !== "material");
          if (change === "changed" && !isResult) return [];
          return [{ id, change, products: digestsOf(products.get(id) ?? []) }];
        }),
      },
    ],
  };
}

function digestsOf(products: readonly RunOutput[]) {
  return products.flatMap(({ name, digest }) => (digest === undefined ? [] : [{ name, digest }]));
}
