import type { World } from "@receipts/command-line/world.ts";
import { asFn } from "../bosatsu/evaluate/code.ts";
import { dataOf, fieldOf, listOf } from "../bosatsu/evaluate/data.ts";
import { evaluate, missingExternals } from "../bosatsu/evaluate/evaluate.ts";
import { libraryExternals } from "../bosatsu/evaluate/externals.ts";
import { runProg } from "../bosatsu/evaluate/hosts/prog.ts";
import { EvaluationLimit } from "../bosatsu/evaluate/limit.ts";
import { neededBy } from "../bosatsu/evaluate/needed.ts";
import { type FoundValue, findValue } from "./find-value.ts";
import { type Refusal, refuse, reportFaults } from "./refusal.ts";

type Options = {
  readonly value: string;
  readonly paths: readonly string[];
  readonly args: readonly string[];
  readonly warn: boolean;
};

/** Runs a Bosatsu program and returns its exit status. */
export function runProgram(options: Options, world: World): number {
  const ran = run(options, world);
  return ran.ok ? ran.status : reportFaults(world, ran.faults);
}

type Ran = { readonly ok: true; readonly status: number } | Refusal;

function run({ value: name, paths, warn, args }: Options, world: World): Ran {
  const { error } = world;
  const found = findValue(
    world.files,
    name,
    paths,
    warn ? (lint) => error(`${lint}\n`) : undefined,
  );
  if (!found.ok) return found;
  try {
    return runMain(found, [name, ...args], world);
  } catch (thrown) {
    if (!(thrown instanceof EvaluationLimit)) throw thrown;
    return refuse(`${name}: ${thrown.message}.`);
  }
}

/** Runs a `Main`. As in a shell, the first word is the program's name. */
function runMain(
  { package: { resolved }, packages, name, type }: FoundValue,
  words: readonly string[],
  { error, streams }: World,
): Ran {
  const label = `${resolved.name}::${name}`;
  if (type.tag !== "constant" || type.package !== "Bosatsu/Prog" || type.name !== "Main") {
    return refuse(`${label} is not a program: its type must be Main from Bosatsu/Prog.`);
  }
  const needed = neededBy(packages, resolved.name);
  const externals = libraryExternals((line) => error(`${line}\n`));
  const missing = missingExternals(needed, externals);
  if (missing.length > 0)
    return refuse(`No host implementation is available for ${missing.join(", ")}.`);
  const evaluation = evaluate(needed, externals);
  const main = dataOf(evaluation.value(resolved.name, name));
  const program = evaluation.call(asFn(fieldOf(main, 1)), listOf(words));
  const outcome = runProg(program, streams, evaluation.call);
  if (!outcome.ok) return refuse(`${label} failed with an uncaught error.`);
  return { ok: true, status: exitStatus(outcome.value) };
}

/** Keeps the low eight bits, which are all that a shell sees. */
function exitStatus(value: unknown): number {
  if (typeof value !== "number" && typeof value !== "bigint") throw new Error("no exit status");
  return Number(BigInt.asUintN(8, BigInt(value)));
}
