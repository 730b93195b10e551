import type { AdmissionComponent } from "@receipts/formats/solver/admission.ts";
import { type ClaimCheck, Expectation, valueIf, valueInRange } from "./claim.ts";
import type { CheckGroup, IndexedResult } from "./indexed-result.ts";

/** Checks each component's members and order, and that no other operation needed a search. */
export const checkComponents: CheckGroup = (indexed, check) => {
  const { admission, indexById, admitted, decided } = indexed;
  const { components } = admission;
  const componentById = new Map<string, number>();
  let last = -1;
  for (const [index, component] of components.entries()) {
    const pointer = `/components/${index}`;
    checkComponent(indexed, component, pointer, check);
    const { candidates } = component;
    const first = indexById.get(candidates[0] ?? "") ?? last;
    const isNew = first > last && !candidates.some((id) => componentById.has(id));
    check(
      `${pointer}/candidates`,
      candidates,
      valueIf(candidates, isNew, "other operations, in arrival order"),
    );
    for (const id of candidates) componentById.set(id, index);
    last = first;
  }
  for (const { id, path } of decided) {
    const pointer = `/operations/${indexById.get(id)}/path`;
    check(pointer, path, componentById.has(id) ? "search" : "escrow");
  }
  const next = components.map(({ order }) => order.values());
  const order = admitted.map((id) => next[componentById.get(id) ?? -1]?.next().value ?? id);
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
  const touching = operations.filter(({ effects }) =>
    effects.some(({ key }) => component.keys.includes(key)),
  );
  const candidateIds = new Set(candidates);
  const members = touching.filter((each) => {
    // A drift revokes all verdicts, so nothing else shows which operations were candidates.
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
      valueIf(each.verdict, isDecided === searched, "another verdict"),
    );
  }
  const admitted = members.flatMap(({ id, verdict }) => (verdict === "admitted" ? [id] : []));
  check(`${pointer}/admitted`, component.admitted, admitted);
  const orderedIds = order.filter((id) => admitted.includes(id));
  check(`${pointer}/order`, order, [...new Set([...orderedIds, ...admitted])]);
  const orderCount = admitted.reduce((product, _, position) => product * BigInt(position + 1), 1n);
  const isEmpty = admitted.length === 0;
  check(`${pointer}/allOrders`, component.allOrders, isEmpty ? null : String(orderCount));
  const safe = valueInRange(BigInt(safeOrders ?? 0), 1n, orderCount);
  const expectedSafeOrders = safe instanceof Expectation ? safe : String(safe);
  check(`${pointer}/safeOrders`, safeOrders, isEmpty ? null : expectedSafeOrders);
}
