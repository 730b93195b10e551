import { type BatchGeneratorParams, countMax, seedMax } from "./generate-batch.ts";
import type { PreparedEdit } from "./prepared-edits.ts";

/** The values of the controls: every input of a run except the edited texts. */
export type WorkbenchSettings = {
  /** The parameters of a generated batch, or undefined to use the published sample batch. */
  readonly generatorParams: BatchGeneratorParams | undefined;
  /** Whether to use the specification with the parity policy. */
  readonly parity: boolean;
  readonly searchBound: number;
};

/** The texts that a reader can change. */
export const workbenchTabs = ["batch", "spec", "policy", "handlers", "ledger"] as const;

export type WorkbenchTab = (typeof workbenchTabs)[number];

/** The state that a share link carries. */
export type SharedWorkbenchState = {
  readonly settings: WorkbenchSettings;
  /** The predefined edit that produced the handlers' source, if any. That source is then omitted from `texts`. */
  readonly edit: PreparedEdit | undefined;
  /** The edited texts, by tab. An edited batch takes precedence over the generator parameters. */
  readonly texts: ReadonlyMap<WorkbenchTab, string>;
};

export const defaultSearchBound = 8;
/** The solver rejects a larger search bound. */
const searchBoundMax = 20;

export const defaultGeneratorParams: BatchGeneratorParams = {
  count: 24,
  hotShare: 50,
  seed: 1,
  traffic: "payments",
};

/** The allowed integer range of each control and share link field. */
export const settingRanges = {
  count: { min: 1, max: countMax },
  hotShare: { min: 0, max: 100 },
  seed: { min: 0, max: seedMax },
  searchBound: { min: 0, max: searchBoundMax },
} as const;

/** Parses a whole number without sign or leading zeros. Returns undefined if it is malformed or out of range. */
export function parseIntegerInRange(
  text: string,
  { min, max }: { readonly min: number; readonly max: number },
): number | undefined {
  if (!/^(?:0|[1-9]\d{0,9})$/.test(text)) return undefined;
  const number = Number(text);
  return number >= min && number <= max ? number : undefined;
}
