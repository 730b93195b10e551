import type { IncomingHttpHeaders } from "node:http";
import { expect, test } from "vitest";
import { readResponseContent } from "./response-content.ts";

const token = "Hq81mN4xTb09sLw27RcY";

test.for<[unknown, string?]>([
  [{ data: null, errors: [{ message: "seat 12 is taken" }] }, "seat # is taken"],
  [{ errors: [{ message: "taken", extensions: { code: "CONFLICT" } }] }, "CONFLICT"],
  [{ errors: [{ message: "taken", extensions: { code: "INTERNAL_SERVER_ERROR" } }] }, "taken"],
  [[{ data: {} }, { errors: [{ message: "taken" }] }], "taken"],
  [{ data: {}, errors: [] }],
  [{ imported: 3, errors: [{ message: "a row was skipped" }] }],
  [{ errors: [null, "text"] }],
  [null],
])("the body %j has the GraphQL errors %s", ([body, errors]) => {
  expect(readResponseContent(JSON.stringify(body), {}, {}).errors).toBe(errors);
});

test.for<[string, IncomingHttpHeaders, string[]]>([
  [`{"data": {"access": "${token}", "sessionId": "${token}"}}`, {}, ["access", "sessionId"]],
  ['{"pin": "048213", "took": "12.345ms", "at": "1769853600", "load": "0.12345"}', {}, ["pin"]],
  [`Your key: ${token}.`, { "content-type": "text/plain" }, ["20 characters in the element body"]],
  [
    `<a href="/in?a=1&amp;token=${token}">Go</a><input name="key" value="${token}"><input type=hidden name=code value=${token}>`,
    {},
    ["token", "key", "code"],
  ],
  [
    `<script nonce="${token}">${token}</script><input type="hidden" name="_token" value="${token}">`,
    {},
    [],
  ],
  [`access_token=${token}&scope=all`, {}, ["access_token"]],
  [`${token}==\n`, {}, ["body"]],
  ["", { location: `app://back?state=${token}&code=${token}` }, ["code"]],
  [
    "",
    { authorization: `Bearer ${token}`, "set-cookie": [`connect.sid=${token}; Path=/`] },
    ["connect.sid", "authorization"],
  ],
  [
    "",
    {
      "set-cookie": [`session=${token}`, `messages=${token}`],
      etag: token,
      location: `/orders/${token}`,
    },
    [],
  ],
  [
    `{"requestId": "${token}", "at": "2026-01-31T10:00:00.123Z", "image": "https://a.test/b?sig=${token}"}`,
    {},
    [],
  ],
])("the body %j with the headers %j has the tokens %j", ([body, headers, names]) => {
  const { tokens } = readResponseContent(body, headers, { cookie: "theme=dark; session=old" });
  expect(tokens?.map(({ name }) => name)).toEqual(names);
});

test("the events of a stream have GraphQL errors and tokens", () => {
  const body = `:\n\nevent: next\ndata: {"data":\ndata: {"access": "${token}"}}\r\n\r\ndata: {"errors": [{"message": "taken"}]}\n\nevent: complete\ndata:\n\n`;
  expect(readResponseContent(body, { "content-type": "text/event-stream" }, {})).toMatchObject({
    errors: "taken",
    tokens: [{ name: "access" }],
  });
});

test("a cookie that the request already had is not part of the response's structure", () => {
  const headers = { "set-cookie": ["session=renewed; Path=/", "flash=saved"] };
  const { structure } = readResponseContent("", headers, { cookie: "session=old" });
  expect([...(structure?.keys() ?? [])].filter((path) => path.startsWith("cookie."))).toEqual([
    "cookie.flash",
  ]);
});
