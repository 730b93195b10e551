import type { CommandContext } from "@receipts/command-line/context.ts";
import { asFn } from "../bosatsu/evaluate/code.ts";
import { asData, getField, toList } from "../bosatsu/evaluate/data.ts";
import { evaluate, findMissingExternals } from "../bosatsu/evaluate/evaluate.ts";
import { createLibraryExternals } from "../bosatsu/evaluate/externals.ts";
import { runProg } from "../bosatsu/evaluate/hosts/prog.ts";
import { EvaluationLimit } from "../bosatsu/evaluate/limit.ts";
import { collectTransitiveImports } from "../bosatsu/evaluate/transitive-imports.ts";
import { findValue, type ResolvedValue } from "./find-value.ts";
import { createFailure, reportErrors, type TaskResult } from "./task-result.ts";

type RunOptions = {
  readonly value: string;
  readonly paths: readonly string[];
  readonly args: readonly string[];
  readonly warn: boolean;
};

/** Runs a Bosatsu program and returns its exit status. */
export function runProgram(options: RunOptions, context: CommandContext): number {
  const outcome = findAndRun(options, context);
  return outcome.ok ? outcome.value : reportErrors(context, outcome.error);
}

type RunOutcome = TaskResult<number>;

function findAndRun(
  { value: name, paths, warn, args }: RunOptions,
  context: CommandContext,
): RunOutcome {
  const { error } = context;
  const target = findValue(
    context.files,
    name,
    paths,
    warn ? (lint) => error(`${lint}\n`) : undefined,
  );
  if (!target.ok) return target;
  try {
    return runMain(target.value, [name, ...args], context);
  } catch (thrown) {
    if (!(thrown instanceof EvaluationLimit)) throw thrown;
    return createFailure(`${name}: ${thrown.message}.`);
  }
}

/** Runs a `Main`. As in a shell, the first argument is the program's name. */
function runMain(
  { package: { resolved }, packages, name, type }: ResolvedValue,
  argv: readonly string[],
  { error, streams }: CommandContext,
): RunOutcome {
  const label = `${resolved.name}::${name}`;
  if (type.tag !== "constant" || type.package !== "Bosatsu/Prog" || type.name !== "Main") {
    return createFailure(`${label} is not a program: its type must be Main from Bosatsu/Prog.`);
  }
  const requiredPackages = collectTransitiveImports(packages, resolved.name);
  const externals = createLibraryExternals((line) => error(`${line}\n`));
  const missing = findMissingExternals(requiredPackages, externals);
  if (missing.length > 0)
    return createFailure(`No host implementation is available for ${missing.join(", ")}.`);
  const evaluation = evaluate(requiredPackages, externals);
  const main = asData(evaluation.value(resolved.name, name));
  const program = evaluation.call(asFn(getField(main, 1)), toList(argv));
  const outcome = runProg(program, streams, evaluation.call);
  if (!outcome.ok) return createFailure(`${label} failed with an uncaught error.`);
  return { ok: true, value: toExitStatus(outcome.value) };
}

/** Converts a program's result to an exit status by keeping the low eight bits, which are all that a shell sees. */
function toExitStatus(value: unknown): number {
  if (typeof value !== "number" && typeof value !== "bigint") throw new Error("no exit status");
  return Number(BigInt.asUintN(8, BigInt(value)));
}
