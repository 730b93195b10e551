import type { Files, World } from "@receipts/command-line/world.ts";
import { type AdmissionInParts, admissionText } from "@receipts/formats/solver/admission-text.ts";
import type { Admitted, GivenFile, Submission } from "../admission/admit.ts";
import { admit } from "../admission/admit.ts";
import type { Mode } from "../admission/decide/decide.ts";
import type { Layout } from "../admission/layout/layout.ts";
import type { ReplayOption } from "../admission/replay/orders.ts";
import type { Source } from "../bosatsu/tree/source.ts";
import { reportFaults } from "./refusal.ts";
import { type ReadText, readSources, readText } from "./sources.ts";

export type AdmitFlags = Layout & {
  readonly paths: readonly string[];
  readonly batch: string;
  readonly result: string | undefined;
  readonly carry: string | undefined;
  readonly state?: string | undefined;
  readonly nextState?: string | undefined;
  readonly acceptState?: boolean;
  readonly compact?: boolean;
  readonly tables?: Submission["tables"];
  readonly searchBound: number;
  readonly mode: Mode;
  readonly replay: ReplayOption;
  readonly format: "text" | "json";
  readonly explain: boolean;
  readonly warn: boolean;
};

/** Runs `yichus admit` and returns its exit status. */
export async function admitBatch(options: AdmitFlags, world: World): Promise<number> {
  const given = await readGiven(options, world.files);
  if (Array.isArray(given)) return reportFaults(world, given);
  const { searchBound, mode, replay } = options;
  const admitted = await admit({
    ...given,
    nextState: options.nextState,
    acceptState: options.acceptState,
    layout: options,
    tables: options.tables,
    options: {
      lints: options.warn ? "warn" : "error",
      searchBound,
      mode,
      replay,
      onStage: world.progress,
    },
  });
  if (admitted.problems !== "") world.error(admitted.problems);
  if (admitted.admission === undefined) return admitted.status;
  await report(admitted, options, world);
  return admitted.status;
}

type Reported = Pick<Extract<Admitted, { status: 0 | 1 }>, "admission" | "deferred" | "nextState">;

/** Writes the output files, then prints the result. */
export async function report(
  { admission, deferred, nextState }: Reported,
  options: AdmitFlags,
  world: World,
): Promise<void> {
  const tables = options.compact === true ? (await options.tables?.())?.tables : undefined;
  const encode = tables?.compactText ?? admissionText;
  world.write([
    { path: options.result, text: inBlocks(encode(admission)) },
    { path: options.carry, text: deferred ?? "" },
    { path: options.nextState, text: nextState ?? "" },
  ]);
  const printed =
    options.format === "json" ? encode(admission) : await linesOf(admission, options, world);
  for (const block of inBlocks(printed)) world.out(block);
}

/** Returns the report for people; a terminal gets only a summary of a large batch. */
async function linesOf(
  admission: AdmissionInParts,
  { explain, result }: AdmitFlags,
  { watched }: World,
): Promise<Iterable<string>> {
  const { admissionLines, summaryLines } = await import("../admission/result/text.ts");
  return watched ? summaryLines(admission, explain, result) : admissionLines(admission, explain);
}

const blockLength = 16_384;

/** Joins short pieces of text, because each write costs a system call. */
function* inBlocks(pieces: Iterable<string>): Generator<string> {
  let block = "";
  for (const piece of pieces) {
    block += piece;
    if (block.length < blockLength) continue;
    yield block;
    block = "";
  }
  yield block;
}

export type Given = Pick<Submission, "sources" | "isDeclared" | "batch" | "carried" | "state">;

/** Reads all input files, or returns error messages. */
export async function readGiven(options: AdmitFlags, files: Files): Promise<Given | string[]> {
  const reading = readSources(files, options.paths);
  if (!reading.ok) return [...reading.faults];
  const { tables } = options;
  const declared = await withDeclared(reading.sources, options);
  if (typeof declared === "string") return [declared];
  const batch = await readSaved(files, options.batch, tables);
  if (!batch.ok) return [batch.fault];
  const carried = options.carry === undefined ? undefined : await readCarried(files, options.carry);
  if (carried?.ok === false) return [carried.fault];
  const state =
    options.state === undefined ? undefined : await readSaved(files, options.state, tables);
  if (state?.ok === false) return [state.fault];
  return { ...declared, batch: batch.source, carried: carried?.source, state: state?.source };
}

type ReadSaved = ReadText | { readonly ok: true; readonly source: GivenFile };

/** Reads a file, falling back to the encodings that spreadsheets and shells use. */
async function readSaved(
  files: Files,
  path: string,
  load: Submission["tables"],
): Promise<ReadSaved> {
  const read = readText(files, path);
  const octets = read.ok || load === undefined ? undefined : files.octets(path);
  if (octets?.ok !== true || load === undefined) return read;
  const { savedText, sha256Hex } = (await load()).tables;
  const saved = savedText(octets.octets);
  if (!saved.ok) return { ok: false, fault: `${path}: cannot be read: ${saved.why}.` };
  const sha256 = await sha256Hex(Uint8Array.from(octets.octets));
  return { ok: true, source: { path: path.replaceAll("\\", "/"), text: saved.text, sha256 } };
}

type Declared = Pick<Submission, "sources" | "isDeclared">;

/** Turns JSON declarations into Bosatsu sources, or returns an error message. */
async function withDeclared(
  sources: readonly Source[],
  { tables: load, scale }: AdmitFlags,
): Promise<Declared | string> {
  const isDeclared = sources.some(({ path }) => path.toLowerCase().endsWith(".json"));
  if (load === undefined || !isDeclared) return { sources };
  return (await load()).tables.programsOf(sources, { scale });
}

async function readCarried(files: Files, path: string): Promise<ReadText> {
  if (files.kind(path) !== undefined) return readText(files, path);
  const { encodeDeferred } = await import("@receipts/formats/solver/deferred.ts");
  return { ok: true, source: { path: path.replaceAll("\\", "/"), text: encodeDeferred([]) } };
}
