import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { decodeResult } from "../../result/stored-result.ts";
import { renderRaceText } from "../../result/text/text.ts";
import { createRedactor, redactRace } from "./redact.ts";
import { toRoute, toShownRoute } from "./routes.ts";

const headers = [
  ["authorization", "Bearer opensesame"],
  ["cookie", "session=s%3Aplain; theme=1"],
  ["cookie", "sid=s%3Asigned.mac"],
  ["authorization", `Basic ${btoa("admin:hunter2")}`],
  ["x-api-key", "a2V5cw=="],
  ["content-type", "text/html"],
] as const;

const requests = [
  { headers, path: "/verify?user=lena&otp=482913&token=a%2Bb%2Fc", shownRoute: "GET /verify" },
  { headers: [], path: "/teams/blue/invites/qwhzkx", shownRoute: "POST /teams/:id/invites/:id" },
  { headers: [], path: "/invites/mvbnrt.json", shownRoute: "POST /invites/:id.json" },
  {
    headers: [],
    path: "/auth/resetPassword",
    shownRoute: "POST /auth/resetPassword",
    body: '{"name": "lena", "password": "tulips", "code": 771204}',
  },
  { headers: [], path: "/login", shownRoute: "POST /login", body: "user%5Bpassword%5D=red+roses" },
];

test.for<[string, string?]>([
  ["opensesame, s:plain, a2V5cw==, opensesame", "(hidden 1), (hidden 2), (hidden 3), (hidden 1)"],
  ["lena tulips 771204 red roses", "lena (hidden 1) (hidden 2) (hidden 3)"],
  ["POST /auth/resetPassword"],
  ["code = 'mvbnrt'", "code = '(hidden 1)'"],
  ["signed, admin, hunter2", "(hidden 1), admin, (hidden 2)"],
  ["'9b1deb4d-3b7d-4bad-9bdd-2b0d7b3dcb6d'", "'(hidden 1)'"],
  ["2031-02-03 04:05:06.789+00 2031-02-03T04:05:06Z", "(time) (time)"],
  ["DIWsBaLwWMKewQAWieGp qwhzkxmvbnrtplsdfgjcyeua", "(hidden 1) (hidden 2)"],
  ["requestPasswordReset PAYMENT_AUTHORIZED"],
  ["http://localhost:20123/a", "http://localhost/a"],
  ["lena 482913 a+b/c blue qwhzkx", "lena (hidden 1) (hidden 2) blue (hidden 3)"],
  ["http://localhost:20123/reset/k3x9q2", "http://localhost/reset/(hidden 1)"],
  ["GET /verify?page=2&code=1234.", "GET /verify?page=2&code=(hidden 1)."],
  ["session 1 of text/html on 2031-02-03"],
  ["oauth2_provider_accesstoken.user_id = 100.0000000000000000"],
])("the redaction of %s", ([text, redacted = text]) => {
  expect(createRedactor(requests)(text)).toBe(redacted);
});

test.for<[string, string?]>([
  ["GET /download/DIWsBaLwWMKewQAWieGp", "GET /download/:id"],
  ["POST /reset-password/k3x9q2/confirm", "POST /reset-password/:id/confirm"],
  ["POST /invites/qwhzkxmvbnrtplsd", "POST /invites/:id"],
  ["POST /v1beta1/token/refresh"],
  ["POST /rpc/users.findPasswordResetRequestByID"],
])("the route of %s has its words, and no token", ([label, route = label]) => {
  expect([toRoute(label), toShownRoute(label)]).toEqual([route, route]);
});

test.for<[string, string?]>([
  ["POST /auth/signInWithOAuth2"],
  ["POST /Auth/Register"],
  ["POST /auth/verify-2fa"],
  ["GET /auth/google/callback"],
  ["GET /invites/google", "GET /invites/:id"],
  ["GET /invites/aeKoBu", "GET /invites/:id"],
])(
  "if a query looks up google, the printed route of %s hides only data",
  ([label, route = label]) => {
    expect(toShownRoute(label, (value) => value === "google")).toBe(route);
  },
);

test("a header's value is hidden in a race's statements, rows and differences", () => {
  const stored = readFileSync(
    "tests/release/fixtures/0.4.0/yichus/application/result.json",
    "utf8",
  );
  const race = decodeResult(stored.replaceAll('["ana"]', '["opensesame"]'));
  const differences = [{ subject: "orders.buyer", text: "orders.buyer = opensesame" }];
  const violation = { harm: "values", closest: { order: [], differences } } as const;
  Object.assign(race.levels[0]?.outcomes[0] ?? {}, { violation });
  expect(renderRaceText(race, 100).match(/opensesame/g)).toHaveLength(4);
  expect(JSON.stringify(redactRace(race, requests))).not.toContain("opensesame");
});

test.for<[unknown, string]>([
  [{ privateKey: "BEGIN\ntulips\nEND" }, "BEGIN\ntulips\nEND"],
  [{ password: 'red "tulips"' }, 'red "tulips"'],
  [{ url: "postgres://lena:tulips@localhost/shop" }, "tulips"],
  [{ pw: "tulips" }, "tulips"],
  [{ newPwd: "tulips" }, "tulips"],
  [{ recoveryCodes: ["roses", "tulips"] }, "tulips"],
  [{ credentials: { value: "tulips" } }, "tulips"],
  [{ settings: '{"password": "tulips"}' }, "tulips"],
  [{ query: 'mutation { logIn(password: "tulips") }' }, "tulips"],
])("the credential in %j is hidden, alone and in JSON", ([fields, secret]) => {
  const body = JSON.stringify(fields);
  const redact = createRedactor([{ headers: [], path: "/", shownRoute: "POST /", body }]);
  expect(redact(secret)).toBe("(hidden 1)");
  expect(redact(body)).not.toContain("tulips");
});
