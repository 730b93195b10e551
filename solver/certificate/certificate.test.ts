import { expect, test } from "vitest";
import { certify } from "./certificate.ts";
import { namedResult, onesThen, transfersResult } from "./results.testing.ts";
import { certifiedText } from "./text.ts";

const shared = [
  "that the files have these digests, and that this mode and search bound were asked for",
  "that the state starts with these keys and balances, under these bounds",
  "that these operations came in this order, each with this footprint and these effects",
];
const handlers = "that the handlers did this when they were run";
const searched = [
  "that the sets of the price are as large as it says, and none is larger",
  "that the properties hold in the order given, in so many orders, and in no set that was refused for them",
];
const drifted = "which operations were searched together before the drift took that back";

test.for<readonly [string, readonly string[]]>([
  ["of nothing", [handlers]],
  ["all of them", [handlers]],
  ["none decided", []],
  ["carried", ["that each carried operation has this age", handlers]],
  ["unknown key and broken bound", [handlers]],
  ["broken sum", [handlers]],
  ["broken property", ["that the state starts with a property broken", handlers]],
  ["unclassified write", ["which handlers can write the state"]],
  ["no implementing write", ["which handlers can write the state", handlers]],
  ["refused by a rule", ["that the rules of the domain refuse these operations", handlers]],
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
    `71 claims hold. What no sum can settle needs a rerun:\n- ${[...shared, handlers].join("\n- ")}\n`,
  );
});

test.for([12, 13])("of %i operations, whether every subset is looked at is said", async (count) => {
  const certified = certify(await transfersResult(onesThen(count - 1, "B>A:1")));
  const [needed] = searched;
  const others = count === 12 ? [handlers] : [needed, handlers];
  expect(certified).toMatchObject({ ok: true, rerun: [...shared, ...others] });
});
