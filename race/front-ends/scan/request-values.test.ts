import { expect, test } from "vitest";
import { listRequestValues, replaceRequestValues } from "./request-values.ts";

/** Replaces each value 7 by `a é`. */
function replace(shownRoute: string, path: string, body: string | Buffer) {
  const request = { shownRoute, path, body };
  const values = listRequestValues(request).filter(({ value }) => value === "7");
  return {
    ...replaceRequestValues(request, new Map(values.map((value) => [value, "a é"]))),
    names: values.map(({ name }) => name).join(),
  };
}

test.for([
  ["PUT /orders/:id/items/:id", "/orders/7/items/17", "/orders/a%20%C3%A9/items/17", "orders"],
  ["PUT /orders/:id.xml", "/orders/7.xml", "/orders/a%20%C3%A9.xml", "orders"],
  ["PUT /posts/:id", "/posts/7-title", "/posts/a%20%C3%A9-title", "posts"],
  ["PUT /pay", "/pay?n=77&order=7", "/pay?n=77&order=a%20%C3%A9", "order"],
] as const)("on the route %s, %s becomes %s", ([route, path, expected, names]) => {
  expect(replace(route, path, "")).toMatchObject({ path: expected, names });
});

test.for([
  [
    '{"ü": 9007199254740993, "id":"7", "n": 7.5}',
    '{"ü": 9007199254740993, "id":"a é", "n": 7.5}',
    "id",
  ],
  ['{"a": {"ids": ["17", "7"]}}', '{"a": {"ids": ["17", "a é"]}}', "ids"],
  [
    '{"query": "mutation { pay(id: \\"7\\") }"}',
    '{"query": "mutation { pay(id: \\"a é\\") }"}',
    "id",
  ],
  ["n=17&item%5Border_id%5D=7", "n=17&item%5Border_id%5D=a%20%C3%A9", "order_id"],
  ['--x\r\nname="id"\r\n\r\n7\r\n--x--', '--x\r\nname="id"\r\n\r\na é\r\n--x--', "id"],
] as const)("the body %j becomes %j", ([body, expected, names]) => {
  expect(replace("PUT /", "/", body)).toMatchObject({ body: Buffer.from(expected), names });
});

test("the binary part of a body keeps its bytes", () => {
  const create = (id: string) =>
    Buffer.concat([Buffer.from([0xff, 0xc3]), Buffer.from(`name="id"\r\n\r\n${id}\r\n`)]);
  expect(replace("PUT /", "/", create("7")).body).toEqual(create("a é"));
});
