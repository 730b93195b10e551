import type { ExprOf } from "../../tree/core.ts";
import type { ExpectationReason } from "../../tree/problem-type.ts";
import type { Type } from "../../tree/type.ts";
import { applyType, constant, prune, unapply } from "../../tree/type.ts";
import { collectConstants } from "../../tree/type-leaves.ts";
import { getTypeOfName, isName } from "./infer-name.ts";
import { checkSigma } from "./infer-sigma.ts";
import type { ExpectedType, InferenceState } from "./inference.ts";
import { recordExpr } from "./inference.ts";
import { chooseWitness } from "./quantifiers.ts";
import { checkAssignable, recordUnimportedTypeUses } from "./report.ts";
import { isSameType } from "./same-type.ts";
import { newMeta, recordIfUnimported } from "./solver.ts";
import { hasQuantifier } from "./type-walk.ts";

type List = ExprOf<"list">;

const listConstant = constant("List");

/** Infers the type of a list literal. The first item that constrains the item type decides it. */
export function inferList(inference: InferenceState, list: List): Type {
  const item = findSharedPolymorphicType(inference, list) ?? newMeta(inference.solver);
  checkItems(inference, list, item);
  return recordExpr(inference, list, applyType(listConstant, item));
}

export function checkList(inference: InferenceState, list: List, expected: ExpectedType): void {
  const type = chooseWitness(inference.solver, expected.type);
  const item = getItemType(type);
  if (item === undefined) {
    const actual = inferList(inference, list);
    checkAssignable(inference, { actual, expected: { ...expected, type }, region: list.region });
    return;
  }
  recordExpr(inference, list, type);
  // Lists are built by polymorphic constructors, whose type variable is the item type.
  for (const constant of collectConstants(item)) recordIfUnimported(inference.solver, constant);
  recordUnimportedTypeUses(inference, list.region);
  const { reason } = expected;
  checkItems(inference, list, item, reason.from === "form" ? reason : undefined);
}

function getItemType(type: Type): Type | undefined {
  const { head, args } = unapply(type);
  return isSameType(head, listConstant) ? args[0] : undefined;
}

/**
 * Checks each item against the item type. If desugaring generated the list, the last parameter replaces the reason
 * that error messages give for the expected type.
 */
function checkItems(
  inference: InferenceState,
  { items }: List,
  item: Type,
  reason?: ExpectationReason,
): void {
  const listType = applyType(listConstant, item);
  for (const [index, { tag, value }] of items.entries()) {
    checkSigma(inference, value, tag === "item" ? item : listType, reason ?? { from: tag, index });
  }
}

/**
 * Returns the items' common type if they are all names of one type that has an inner quantifier, such as
 * `Option[forall a. a -> a]`. A meta (unification variable) cannot stand for such a type.
 */
function findSharedPolymorphicType(inference: InferenceState, { items }: List): Type | undefined {
  const [first] = items;
  if (first?.tag !== "item" || !isName(first.value)) return undefined;
  const type = prune(getTypeOfName(inference, first.value));
  if (type.tag === "forall" || type.tag === "exists" || !hasQuantifier(type)) return undefined;
  const shared = items.every(
    ({ tag, value }) =>
      tag === "item" && isName(value) && isSameType(getTypeOfName(inference, value), type),
  );
  return shared ? type : undefined;
}
