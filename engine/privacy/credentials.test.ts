import { expect, test } from "vitest";
import { suggestsCredential } from "./credentials.ts";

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
