import { expect, test } from "vitest";
import { certify } from "./certificate.ts";
import { namedResult, onesThen, transfersResult } from "./results.testing.ts";
import { certifiedText } from "./text.ts";

const shared = [
  "the file digests, the mode and the search bound",
  "the initial keys, balances and bounds",
  "the arrival order, footprints and effects of the operations",
];
const handlers = "the behavior of the handlers during replay";
const searched = [
  "that the set sizes under price are achievable and maximal",
  "that the properties hold in the given order, the number of safe orders, and the deferrals due to properties",
];
const drifted = "which operations were searched together before drift invalidated the decision";

test.for<readonly [string, readonly string[]]>([
  ["of nothing", [handlers]],
  ["all of them", [handlers]],
  ["none decided", []],
  ["carried", ["the age of each carried operation", handlers]],
  ["unknown key and broken bound", [handlers]],
  ["broken sum", [handlers]],
  ["broken property", ["that the initial state violates a property", handlers]],
  ["unclassified write", ["which handlers can write the state"]],
  ["no implementing write", ["which handlers can write the state", handlers]],
  ["refused by a rule", ["that the domain rules refuse these operations", handlers]],
  ["without handlers", []],
  ["two components", [...searched, handlers]],
  ["drift in reverse", [drifted, handlers]],
  ["drift in the witness", [...searched.slice(1), drifted, handlers]],
])("%s: what no sum can settle is listed", async ([name, others]) => {
  const certified = certify(await namedResult(name));
  expect(certified).toMatchObject({ ok: true, rerun: [...shared, ...others] });
});

test("how many claims hold is counted, and said before what needs a rerun", async () => {
  const certified = certify(await namedResult("all of them"));
  expect(certified).toEqual({ ok: true, checked: 71, rerun: [...shared, handlers] });
  expect(certifiedText(certified)).toBe(
    `71 claims hold. Only a rerun can verify the following:\n- ${[...shared, handlers].join("\n- ")}\n`,
  );
});

test.for([12, 13])("of %i operations, whether every subset is looked at is said", async (count) => {
  const certified = certify(await transfersResult(onesThen(count - 1, "B>A:1")));
  const [needed] = searched;
  const others = count === 12 ? [handlers] : [needed, handlers];
  expect(certified).toMatchObject({ ok: true, rerun: [...shared, ...others] });
});
