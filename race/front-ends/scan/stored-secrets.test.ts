import { expect, test } from "vitest";
import { findStoredSecrets } from "./stored-secrets.ts";

test.for<[Record<string, string>, string[]]>([
  [
    { name: "lena", password: "tulips", smtpPwd: "roses", pin: "4711" },
    ["tulips", "roses", "4711"],
  ],
  [{ settings: '{"mail": {"user": "lena", "password": "tulips"}}' }, ["tulips"]],
  [{ key: "smtp_password", value: "tulips" }, ["tulips"]],
  [{ url: "postgres://lena:tulips@localhost/shop" }, ["tulips"]],
  [{ key: "theme", value: "dark", code: "SAVE10", tokens: "1000", api_key_id: "1234" }, []],
  [{ password_changed: "2031-02-03 04:05:06+00", flags: '{"hasPassword": "true"}' }, []],
])("the row %j has the secrets %j", ([row, secrets]) => {
  const table = { columns: Object.keys(row), rows: [Object.values(row)] };
  expect(findStoredSecrets([table])).toEqual(secrets);
});
