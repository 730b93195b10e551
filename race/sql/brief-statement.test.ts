import { expect, test } from "vitest";
import { formatBriefStatement } from "./brief-statement.ts";

test.for([
  ["t.k = 1 and prefs.saved < excluded.saved", "k = 1 and prefs.saved < excluded.saved"],
  ["t.k = 1 and a.id = 2 and b.ID = 3", "k = 1 and a.id = 2 and b.ID = 3"],
  ["t.k = 1 and one.t.n > 2 * two.t.n", "k = 1 and one.t.n > 2 * two.t.n"],
  ["t.k = 1, n = n + excluded.n", "k = 1, n = n + excluded.n"],
  ["t.k = 1 and id = orders.id", "k = 1 and id = orders.id"],
  ["public.t.k > 1 and PUBLIC.T.k < 2.5", "k > 1 and k < 2.5"],
  ["set n = t.n + 1, note = 'u.n'", "set n = n + 1, note = 'u.n'"],
] as const)("shortening %s keeps only the qualifiers that tell columns apart", ([text, brief]) => {
  expect(formatBriefStatement({ text, parameters: [] }, text.length - 1)).toBe(brief);
});
