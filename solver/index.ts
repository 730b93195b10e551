import { boundDefault, searchBoundDefault } from "./limits.ts";

// The library interface of `yichus`: data in, data out, no disk or clock. Each function loads its engine
// on first use. The work blocks the thread, so pages call these in a worker.

/** An input file. Problems and results refer to it by `path`. */
export type Source = { readonly path: string; readonly text: string };

/** An error or lint in the sources or another input. */
export type Problem = {
  /** The same in every release, such as `VarNotInScope`. */
  readonly code: string;
  readonly severity: "error" | "lint";
  /** What is wrong and what was expected, in sentences. */
  readonly message: string;
  /** How to fix it. */
  readonly hint: string | undefined;
  /** Undefined when the problem concerns the sources as a whole. */
  readonly place: TextPlace | undefined;
};

export type TextPlace = {
  readonly path: string;
  /** These count from 1. */
  readonly line: number;
  readonly column: number;
  /** Offsets in the text. Like columns they count UTF-16 code units, as JavaScript's strings do. */
  readonly start: number;
  readonly end: number;
};

/** Why there is no answer. */
export type Refused = {
  readonly ok: false;
  readonly problems: readonly Problem[];
  /** The problems as the command line prints them. */
  readonly printed: string;
};

/** What a JSON file can hold; whole numbers of any size may be `bigint`. */
export type Json =
  | string
  | number
  | bigint
  | boolean
  | null
  | readonly Json[]
  | { readonly [name: string]: Json };

/** A call of a handler of the program. */
export type Operation = { readonly id: string; readonly operation: string; readonly input: Json };

type Limits = {
  /** Whether lints are errors (the default) or warnings. */
  readonly lints?: "error" | "warn";
  /** Steps that one call of the program may take: calls of functions, and turns of loops. */
  readonly stepsMax?: number;
  /** Polled during evaluation; return true to stop. */
  readonly cancelled?: () => boolean;
};

export type Checked = { readonly ok: boolean; readonly problems: readonly Problem[] };

/**
 * Compiles packages and returns their errors and lints.
 *
 *     const { ok, problems } = await check([{ path: "a.bosatsu", text: "package A\nx = 1\n" }]);
 */
export async function check(
  sources: readonly Source[],
  { lints = "error" }: Pick<Limits, "lints"> = {},
): Promise<Checked> {
  const [{ compile }, { compilerDiagnostics }] = await Promise.all([
    import("./bosatsu/compile.ts"),
    import("./program/diagnostics.ts"),
  ]);
  const compilation = compile(sources, { lints });
  return { ok: !compilation.failed, problems: compilerDiagnostics(compilation) };
}

export type Evaluated =
  | {
      readonly ok: true;
      /** The value as one writes it in Bosatsu. */
      readonly text: string;
      /** The value as JSON text; undefined if it contains a function. */
      readonly json: string | undefined;
      /** What the program traced meanwhile. */
      readonly traced: readonly string[];
    }
  | Refused;

/**
 * Evaluates a top-level value: `PACKAGE::name`, `PACKAGE` for its last one, or an expression over the names
 * of the last source.
 *
 *     const total = await evaluate(sources, "Shop/Ledger::total");
 *     if (total.ok) console.log(total.text);
 */
export async function evaluate(
  sources: readonly Source[],
  value: string,
  { lints = "error", stepsMax }: Pick<Limits, "lints" | "stepsMax"> = {},
): Promise<Evaluated> {
  const { evaluateSources } = await import("./tasks/evaluate-sources.ts");
  return evaluateSources(sources, value, { lints, stepsMax });
}

export type Batch = Limits & {
  /** A specification, its handlers and all that they import; or one file of JSON rules (`*.json`). */
  readonly sources: readonly Source[];
  /** In the order of arrival: as data, or as a file of JSON. */
  readonly batch: readonly Operation[] | Source;
  /** What an earlier batch has left out: its `waiting`. */
  readonly carried?: Source;
  /** The balances to start from, as a file of CSV or JSON, in place of those of the specification. */
  readonly state?: Source;
  /** A file name for the balances after the write. Its extension chooses CSV or JSON. */
  readonly nextState?: string;
  /** Accepts a state that changed after the write that `carried` records. */
  readonly acceptState?: boolean;
  /** How the batch and the state are written. Each field is the flag of `yichus admit` with that name. */
  readonly layout?: {
    readonly keyColumn?: string;
    readonly balanceColumn?: string;
    readonly ignoreColumn?: readonly string[];
    readonly scale?: number;
    readonly amountField?: readonly string[];
    readonly decimalMark?: "." | ",";
  };
  /** Admit in arrival order (`greedy`, the default), or as many as possible. */
  readonly mode?: "greedy" | "maximum";
  /** Replay only the order of the write, or also adversarial orders (`all`, the default). */
  readonly replay?: "witness" | "all";
  /** The most operations that are searched together. */
  readonly searchBound?: number;
  /** Set to false to skip `reasons`, which saves time in a large batch. */
  readonly explain?: boolean;
  /** Called as each stage begins. */
  readonly onStage?: (stage: "compile" | "read" | "decide" | "replay" | "result") => void;
};

export type Decision = Pick<Operation, "id" | "operation"> & {
  /** `refused`: by a rule of the domain itself, whatever the balances are. */
  readonly verdict: "admitted" | "deferred" | "inconclusive" | "refused";
  /** Why it was not admitted, in sentences. */
  readonly reasons: readonly string[];
};

export type Admission = {
  readonly ok: true;
  /** Whether every operation is decided and the handlers do as the specification says. */
  readonly isClean: boolean;
  /** The ids of what can be applied as one write, in an order that is safe. */
  readonly admitted: readonly string[];
  /** One for each operation of the batch, in its order. */
  readonly decisions: readonly Decision[];
  /** The deferred operations, as a file for the next batch's `carried`. Undefined unless `carried` was given. */
  readonly waiting: string | undefined;
  /** The balances after the write, as a file's text, where they were asked for. */
  readonly nextState: string | undefined;
  /** The result file, of schema `yichus.admission/1` or `/2`, with everything that was found out. */
  readonly document: string;
  /** Lints that were reported as warnings. */
  readonly problems: readonly Problem[];
  readonly printed: string;
};

/**
 * Decides which operations of a batch can be applied as one write, and why not the others.
 *
 *     const result = await admit({ sources, batch: [{ id: "t1", operation: "transfer", input }] });
 *     if (result.ok) console.log(result.admitted, result.decisions);
 */
export async function admit({
  sources,
  batch,
  carried,
  state,
  nextState: nextPath,
  acceptState,
  layout,
  explain = true,
  ...options
}: Batch): Promise<Admission | Refused> {
  const [engine, { encodeAdmission }, words] = await Promise.all([
    import("./admission/admit.ts"),
    import("@receipts/formats/solver/admission-text.ts"),
    explain ? import("@receipts/formats/solver/admission-sentences.ts") : undefined,
  ]);
  const given = { lints: "error", searchBound: searchBoundDefault, ...options } as const;
  const declared = sources.some(({ path }) => path.toLowerCase().endsWith(".json"))
    ? await (await import("./admission/tables.ts")).tables.programsOf(sources, layout)
    : { sources };
  if (typeof declared === "string") {
    const { oneFinding } = await import("./program/findings.ts");
    const { diagnostics, problems } = oneFinding("UnfitProgram", declared);
    return { ok: false, problems: diagnostics, printed: problems };
  }
  const admitted = await engine.admit({
    ...declared,
    batch: fileOf(batch, "batch.json"),
    carried,
    state,
    nextState: nextPath,
    acceptState,
    layout,
    tables: () => import("./admission/tables.ts"),
    options: given,
  });
  const found = { problems: admitted.diagnostics, printed: admitted.problems };
  if (admitted.admission === undefined) return { ok: false, ...found };
  const { admission, deferred, nextState, status } = admitted;
  return {
    ok: true,
    isClean: status === 0,
    admitted: admission.order === "any" ? admission.admitted : admission.order,
    decisions: Array.from(admission.operations, (each) => ({
      id: each.id,
      operation: each.operation,
      verdict: each.verdict,
      reasons: words?.sentencesOf(each, admission) ?? [],
    })),
    waiting: deferred,
    nextState,
    document: encodeAdmission(admission),
    ...found,
  };
}

export type Scenario = Limits & {
  /** Handlers, properties and all that they import. */
  readonly sources: readonly Source[];
  /** What runs at the same time, and what cells start with: as data, or as a file of JSON. */
  readonly scenario:
    | {
        readonly operations: readonly Operation[];
        readonly initial?: Readonly<Record<string, Json>>;
      }
    | Source;
  /** One schedule to follow in place of all: the ids in the order of their steps, or an earlier result. */
  readonly replay?: readonly string[] | Source;
  /** The most steps to explore. */
  readonly bound?: number;
  /** Called as each stage begins. */
  readonly onStage?: (stage: "compile" | "unfold" | "explore" | "judge") => void;
};

export type Interleavings = {
  readonly ok: true;
  readonly properties: readonly {
    readonly name: string;
    readonly verdict: "holds" | "violated" | "inconclusive";
    /** The ids, step by step, of the clearest schedule that shows it. */
    readonly schedule: readonly string[] | undefined;
  }[];
  /** The result file, of schema `yichus.interleaving/1`, with every step of each schedule. */
  readonly document: string;
  readonly problems: readonly Problem[];
  readonly printed: string;
};

/**
 * Checks whether properties hold however the steps of concurrent operations interleave.
 *
 *     const result = await interleave({ sources, scenario: { operations } });
 *     if (result.ok) console.log(result.properties);
 */
export async function interleave({
  sources,
  scenario,
  replay,
  lints = "error",
  bound = boundDefault,
  ...limits
}: Scenario): Promise<Interleavings | Refused> {
  const { answerInquiry } = await import("./interleaving/answer.ts");
  const asked = "text" in scenario ? scenario : { schema: "yichus.scenario/1", ...scenario };
  const { interleaving, result, diagnostics, problems } = await answerInquiry({
    sources,
    scenario: fileOf(asked, "scenario.json"),
    replay: replay && fileOf(replay, "schedule.json"),
    options: { ...limits, lints, bound },
  });
  const found = { problems: diagnostics, printed: problems };
  if (interleaving === undefined || result === undefined) return { ok: false, ...found };
  const { properties, schedules } = interleaving;
  return {
    ok: true,
    properties: properties.map(({ name, verdict, schedule }) => ({
      name,
      verdict,
      schedule: schedules[schedule ?? -1]?.steps.map(({ operation }) => operation),
    })),
    document: result,
    ...found,
  };
}

export type Certificate =
  | {
      readonly ok: true;
      /** The number of claims that were checked. */
      readonly checked: number;
      /** The claims that only a rerun can confirm. */
      readonly rerun: readonly string[];
    }
  | {
      readonly ok: false;
      /** The first false claim: its RFC 6901 pointer, its value, and the expected value. */
      readonly pointer: string;
      readonly found: string;
      readonly expected: string;
    };

/**
 * Adds up the `document` of an admission again, with none of the code that made it.
 *
 *     const certificate = await verifyCertificate(await readFile("admission.json", "utf8"));
 */
export async function verifyCertificate(document: string): Promise<Certificate> {
  const { certifiedIn } = await import("./certificate/read.ts");
  const certified = certifiedIn(document);
  if (typeof certified === "string") {
    return { ok: false, pointer: "", found: certified, expected: "an admission result" };
  }
  if (certified.ok) return certified;
  const { pointer, found, expected } = certified.claim;
  return { ok: false, pointer, found: String(found), expected: String(expected) };
}

export type Inspection = {
  /** Empty for a literal, a list or a pattern without a name. */
  readonly name: string;
  /** What is looked at, as offsets in the text. */
  readonly region: { readonly start: number; readonly end: number };
  /** The type as one would write it. */
  readonly type: string;
  /** The type at this use if it is more specific, otherwise null. */
  readonly here: string | null;
  /** The type without aliases, where it has any; else null. */
  readonly expanded: string | null;
};

/**
 * Returns the name and type at an offset of a source, also around errors; `undefined` where
 * nothing is known.
 *
 *     const found = await inspect(sources, "a.bosatsu", 38);
 */
export async function inspect(
  sources: readonly Source[],
  path: string,
  offset: number,
): Promise<Inspection | undefined> {
  const { inspectSources } = await import("./bosatsu/inspect/inspect-sources.ts");
  return inspectSources(sources, path, offset);
}

/** Encodes data as a JSON file; a file is returned unchanged. */
function fileOf(asked: object, path: string): Source {
  if (isSource(asked)) return asked;
  const text = JSON.stringify(asked, (_, value: unknown) =>
    typeof value === "bigint" ? String(value) : value,
  );
  return { path, text };
}

function isSource(asked: object): asked is Source {
  return "path" in asked && "text" in asked;
}
