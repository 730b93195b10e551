import { expect, test } from "vitest";
import { formatOperation } from "./operation.ts";

test.for<[unknown, string]>([
  [{ query: 'mutation { pay(note: "} a #", to: { id: 1 }) { id } }' }, " (pay)"],
  [
    { query: "# a\nmutation M($a: In = { b: 1 }) { x: pay @skip(if: $c) add __typename }" },
    " (add, pay)",
  ],
  [{ query: "fragment F on T { id } mutation { pay { ...F } }" }, " (pay)"],
  [{ query: "mutation A { add } mutation B { pay }", operationName: "B" }, " (pay)"],
  [[{ query: "{ cart }" }, { query: "mutation { pay }" }], " (cart, pay)"],
  [{ operationName: "Pay", extensions: { persistedQuery: {} } }, " (Pay)"],
  [{ jsonrpc: "2.0", method: "cart.pay" }, " (cart.pay)"],
  ["mutation { pay }", " (pay)"],
  ["query=mutation%7Bpay%7D", " (pay)"],
  ['--b\r\nname="operations"\r\n\r\n{"query":"mutation{upload}"}\r\n--b--', " (upload)"],
  ["", " (cart)"],
  [{ query: "red {shoes}", method: "card" }, ""],
  ['{"a": 1}\n{"a": true}', ""],
  [[null], ""],
])("the route of the body %j ends with %j", ([payload, operation]) => {
  const body = typeof payload === "string" ? payload : JSON.stringify(payload);
  expect(formatOperation({ path: "/api?query=%7Bcart%7D", body })).toBe(operation);
});
