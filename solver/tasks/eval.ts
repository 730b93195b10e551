import type { World } from "@receipts/command-line/world.ts";
import { evaluate, missingExternals } from "../bosatsu/evaluate/evaluate.ts";
import { libraryExternals } from "../bosatsu/evaluate/externals.ts";
import { EvaluationLimit } from "../bosatsu/evaluate/limit.ts";
import { neededBy } from "../bosatsu/evaluate/needed.ts";
import { valueJson } from "../bosatsu/evaluate/value-json.ts";
import { valueText } from "../bosatsu/evaluate/value-text.ts";
import { valueTypes } from "../bosatsu/evaluate/value-types.ts";
import { ioExternals } from "../program/actions.ts";
import { type FoundValue, findValue } from "./find-value.ts";
import { type Refusal, refuse, reportFaults } from "./refusal.ts";
import { readSources } from "./sources.ts";

type Options = {
  readonly value: string;
  readonly paths: readonly string[];
  readonly warn: boolean;
  readonly format: "text" | "json";
  readonly numbers: boolean;
  /** How many steps the value may take: calls of functions, and turns of loops. No limit unless given. */
  readonly steps: number | undefined;
};

/** Evaluates and prints a top-level value or an expression, and returns the exit status. */
export async function evalValue(options: Options, world: World): Promise<0 | 2> {
  const shown = await show(options, world);
  if (!shown.ok) return reportFaults(world, shown.faults);
  world.out(`${shown.text}\n`);
  return 0;
}

type Shown = { readonly ok: true; readonly text: string } | Refusal;

async function show(
  { value: name, paths, warn, format, numbers, steps }: Options,
  { files, error }: World,
): Promise<Shown> {
  const found = isName(name, paths)
    ? findValue(files, name, paths, warn ? (lint) => error(`${lint}\n`) : undefined)
    : await findExpression(files, name, paths);
  if (!found.ok) return found;
  const writings = writingsOf(found, { name, steps }, (line) => error(`${line}\n`));
  return format === "text" ? writings.text() : writings.json(numbers ? "numbers" : "text");
}

/** Returns whether the text is `PACKAGE` or `PACKAGE::name` rather than an expression. */
export function isName(text: string, paths: readonly string[]): boolean {
  if (!/^[A-Z]\w*(?:\/[A-Z]\w*)*(?:::.+)?$/.test(text)) return false;
  return paths.length > 0 || /\/|::/.test(text);
}

async function findExpression(
  files: World["files"],
  expression: string,
  paths: readonly string[],
): Promise<FoundValue | Refusal> {
  const { ask } = await import("../bosatsu/expression/ask.ts");
  const reading = readSources(files, paths);
  return reading.ok ? ask(reading.sources, expression) : reading;
}

/** A value as a Bosatsu literal and as JSON. Each is written when it is asked for. */
type Writings = {
  readonly text: () => Shown;
  readonly json: (ints: "numbers" | "text") => Shown;
};

/** Evaluates a value once and returns its printers. `trace` receives the program's trace lines. */
export function writingsOf(
  found: FoundValue,
  { name, steps }: { readonly name: string; readonly steps: number | undefined },
  trace: (line: string) => void,
): Writings {
  const { package: owner, packages, type } = found;
  const needed = neededBy(packages, owner.resolved.name);
  const externals = new Map([...libraryExternals(trace), ...ioExternals]);
  const missing = missingExternals(needed, externals);
  const refused = (refusal: Refusal): Writings => ({ text: () => refusal, json: () => refusal });
  if (missing.length > 0) {
    return refused(refuse(`No host implementation is available for ${missing.join(", ")}.`));
  }
  // A value is lazy: writing it may reach a limit as well.
  const limited = <Result>(work: () => Result): Result | Refusal => {
    try {
      return work();
    } catch (thrown) {
      if (!(thrown instanceof EvaluationLimit)) throw thrown;
      return refuse(`${name}: ${thrown.message}.`);
    }
  };
  const worked = limited(() => {
    const evaluation = evaluate(needed, externals, steps === undefined ? {} : { stepsMax: steps });
    const value = evaluation.value(owner.resolved.name, found.name);
    return { ok: true, value, types: valueTypes(packages, evaluation) } as const;
  });
  if (!worked.ok) return refused(worked);
  const { value, types } = worked;
  return {
    text: () => limited(() => ({ ok: true, text: valueText(value, type, types) })),
    json: (ints) =>
      limited(() => {
        const encoded = valueJson(value, type, types, { ints });
        if (encoded.ok) return encoded;
        const { pointer, message } = encoded.problem;
        return refuse(`${pointer === "" ? "The value" : pointer}: ${message}.`);
      }),
  };
}
