import type { AdmissionComponent } from "@receipts/formats/solver/admission.ts";
import { type ClaimCheck, Expectation, expectedIf, expectedInRange } from "./claim.ts";
import type { CheckGroup, IndexedResult } from "./indexed-result.ts";

/**
 * Checks the members and the order of each component, which is a group of operations that affect the same properties
 * and are searched together. Also checks that no operation outside a component needed a search.
 */
export const checkComponents: CheckGroup = (indexedResult, check) => {
  const { admission, indexById, admitted, decided } = indexedResult;
  const { components } = admission;
  const componentById = new Map<string, number>();
  let previousFirstIndex = -1;
  for (const [index, component] of components.entries()) {
    const pointer = `/components/${index}`;
    checkComponent(indexedResult, component, pointer, check);
    const { candidates } = component;
    const firstIndex = indexById.get(candidates[0] ?? "") ?? previousFirstIndex;
    const isNew =
      firstIndex > previousFirstIndex && !candidates.some((id) => componentById.has(id));
    check(
      `${pointer}/candidates`,
      candidates,
      expectedIf(candidates, isNew, "other operations, in arrival order"),
    );
    for (const id of candidates) componentById.set(id, index);
    previousFirstIndex = firstIndex;
  }
  for (const { id, path } of decided) {
    const pointer = `/operations/${indexById.get(id)}/path`;
    check(pointer, path, componentById.has(id) ? "search" : "escrow");
  }
  const orderIterators = components.map(({ order }) => order.values());
  const order = admitted.map(
    (id) => orderIterators[componentById.get(id) ?? -1]?.next().value ?? id,
  );
  const isSearched = components.some((each) => each.order.length > 0);
  check("/order", admission.order, isSearched ? order : "any");
  check("/admitted", admission.admitted, admitted);
};

function checkComponent(
  { admission, indexById }: IndexedResult,
  component: AdmissionComponent,
  pointer: string,
  check: ClaimCheck,
): void {
  const { keys, operations, searchBound, replay } = admission;
  const { candidates, searched, order, safeOrders } = component;
  const existingKeys = keys.filter(
    ({ key, sumOf }) => sumOf === undefined && component.keys.includes(key),
  );
  check(
    `${pointer}/keys`,
    component.keys,
    existingKeys.map(({ key }) => key),
  );
  const operationsOnKeys = operations.filter(({ effects }) =>
    effects.some(({ key }) => component.keys.includes(key)),
  );
  const candidateIds = new Set(candidates);
  const members = operationsOnKeys.filter((each) => {
    // When a handler deviates from the specification (drift), all verdicts are revoked, so only the component's own
    // list shows which operations were candidates.
    if (replay.drift !== null) return candidateIds.has(each.id);
    return each.verdict !== "inconclusive" || each.reason === "search bound exhausted";
  });
  check(
    `${pointer}/candidates`,
    candidates,
    members.map(({ id }) => id),
  );
  check(`${pointer}/searched`, searched, members.length <= searchBound);
  for (const each of replay.drift === null ? members : []) {
    const index = indexById.get(each.id);
    const isDecided = each.verdict !== "inconclusive";
    check(
      `/operations/${index}/verdict`,
      each.verdict,
      expectedIf(each.verdict, isDecided === searched, "another verdict"),
    );
  }
  const admitted = members.flatMap(({ id, verdict }) => (verdict === "admitted" ? [id] : []));
  check(`${pointer}/admitted`, component.admitted, admitted);
  const orderedIds = order.filter((id) => admitted.includes(id));
  check(`${pointer}/order`, order, [...new Set([...orderedIds, ...admitted])]);
  const orderCount = admitted.reduce((product, _, position) => product * BigInt(position + 1), 1n);
  const isEmpty = admitted.length === 0;
  check(`${pointer}/allOrders`, component.allOrders, isEmpty ? null : String(orderCount));
  const safeOrdersInRange = expectedInRange(BigInt(safeOrders ?? 0), 1n, orderCount);
  const expectedSafeOrders =
    safeOrdersInRange instanceof Expectation ? safeOrdersInRange : String(safeOrdersInRange);
  check(`${pointer}/safeOrders`, safeOrders, isEmpty ? null : expectedSafeOrders);
}
