import { expect, test } from "vitest";
import { containsSecret, listEnvSecrets, suggestsCredential } from "./credentials.ts";

test.for([
  "ap-northeast-1",
  "Quarterly report, North America",
  "CustomerOrders2025",
  "data/2025/sales_by_region.csv",
  "https://example.org/data/cities",
  "2025-01-01T00:00:00Z",
  "reports@example.org",
  "関西地方の売上レポート",
])("the value %s suggests no credential", (value) => {
  expect(suggestsCredential("SETTING", value)).toBe(false);
});

test.for([
  ["API_TOKEN", "ap-northeast-1"],
  ["DATABASE_URL", "postgres://app:hunter@db/shop"],
  ["SOURCE", "https://example.org/data?sig=abc"],
  ["SETTING", "my-secret-value"],
  ["SETTING", "sk-live-example"],
  ["SETTING", "Winter2025!x"],
  ["SETTING", "0f3a9c1b7d2e4f68"],
  ["SETTING", "123e4567-e89b-12d3-a456-426614174000"],
  ["SETTING", "qWxRtZpLmKvBnHgF"],
  ["SETTING", "qwxrtzplmkvbnhgf"],
  ["SETTING", "QWXRTZPLMKVBNHGF"],
  ["SETTING", "4111111111111111"],
] as const)("%s=%s suggests a credential", ([name, value]) => {
  expect(suggestsCredential(name, value)).toBe(true);
});

test.for([
  ["API_TOKEN=tok_9f8e7d6c5b4a3210", "--token=tok_9f8e7d6c5b4a3210", true],
  ['export HOOK="9f8e7d6c5b4a3210" # ours', "https://a.test/9f8e7d6c5b4a3210", true],
  ["PGPASSWORD=hunter2", "postgres://me:hunter2@db", true],
  ["DB=postgres://me:hunter2@db/pay", "hunter2", true],
  ["PIN=4821", "4821", true],
  ["PIN=4821", "148210", false],
  ["AUTH_PORT=8080", "8080", false],
  ["USE_TOKEN=true", "true", false],
  ["SESSION_MODE=production", "production", false],
  ["SORT_KEY=salary", "salary", false],
  ["DATA=private/staff.csv", "private/staff.csv", false],
  ["API=https://a.test/v1?format=csv", "https://a.test/v1?format=csv", false],
  ["DB_USER=postgres\nDB_PASSWORD=postgres", "postgres", false],
] as const)("with the .env file %j, the argument %s has a secret: %s", ([text, word, expected]) => {
  expect(listEnvSecrets(text).some(([, value]) => containsSecret([word], value))).toBe(expected);
});
