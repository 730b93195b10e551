import { errorRule, type ResultRule } from "../result/race-result.ts";
import { getMaskedColumnsNote } from "../result/text/masked-columns.ts";
import type { RuleChecker } from "../search/options.ts";
import type { RaceBackend, RuleCheck } from "./backend.ts";
import { createExceptionCheck, createSerialCheck, type SerialOptions } from "./serial.ts";

/**
 * Creates the checker of one isolation level, from the user's rules or else the default rule. It returns indexes into
 * `rules`, to which it adds a rule that is broken for the first time.
 */
export function createChecker(
  backend: RaceBackend,
  levelOptions: Pick<SerialOptions, "level" | "varying">,
  rules: ResultRule[],
): Omit<RuleCheck, "check"> & { readonly checkRules: RuleChecker } {
  const options = { ...backend, ...levelOptions };
  const { check, ...rest } =
    backend.rules === undefined
      ? createDefaultCheck(backend, options)
      : (backend.rules.keepsDefault ? withDefaultRule : withErrorRule)(
          backend.rules.createCheck(),
          backend,
          options,
        );
  const toIndex = (rule: ResultRule) => {
    // A rule without SQL is named after its failure message, and is the same rule whenever that message recurs.
    const index = rules.findIndex(
      (known) => known === rule || (known.sql === null && known.name === rule.name),
    );
    return index < 0 ? rules.push(rule) - 1 : index;
  };
  return { ...rest, checkRules: async (executed) => (await check(executed)).map(toIndex) };
}

function createDefaultCheck(
  { dbState, calls, notes }: RaceBackend,
  options: SerialOptions,
): RuleCheck {
  const { schema } = dbState;
  const unlisted = notes?.listsTimeColumns ? undefined : schema.timeAndUuidColumns;
  return {
    check: createSerialCheck(dbState, calls, options),
    getPassNotes: () => ({ unchecked: getMaskedColumnsNote(schema, options.varying, unlisted) }),
  };
}

/** Adds the default rule to the user's rules. */
function withDefaultRule(
  ruleCheck: RuleCheck,
  backend: RaceBackend,
  options: SerialOptions,
): RuleCheck {
  const serial = createDefaultCheck(backend, options);
  return {
    ...ruleCheck,
    check: async (executed) => {
      const broken = await ruleCheck.check(executed);
      return broken.length > 0 ? broken : serial.check(executed);
    },
    getPassNotes: (level) => {
      const notes = ruleCheck.getPassNotes(level);
      const { unchecked = [] } = serial.getPassNotes(level);
      // A rule that the calls cannot affect does not make their race untested.
      return { ...notes, untested: [], unchecked: [...(notes.unchecked ?? []), ...unchecked] };
    },
  };
}

/** Adds `errorRule` to the user's rules: no call may throw an exception that it throws in no serial order. */
function withErrorRule(
  ruleCheck: RuleCheck,
  { dbState, calls }: RaceBackend,
  options: SerialOptions,
): RuleCheck {
  const hasUnexpectedError = createExceptionCheck(dbState, calls, options);
  const check: RuleCheck["check"] = async (executed) => {
    // Check the rules first, because running the serial orders for comparison resets the database.
    const broken = await ruleCheck.check(executed);
    return broken.length === 0 && (await hasUnexpectedError(executed)) ? [errorRule] : broken;
  };
  return { ...ruleCheck, check };
}
