import { expect, test } from "vitest";
import { createCommandRunner } from "../../drivers/replay/command.testing.ts";
import { createOfficeFlags } from "./office.testing.ts";

const run = await createCommandRunner();
const scan = (...paths: string[]) =>
  run(undefined, { ...createOfficeFlags(...paths), noSandbox: true });

test.for(["view", "function", "partition", "exception"])(
  "two routes are paired although their check names no table: %s",
  async (way) => {
    const { out } = await scan(`/withdraw/${way}`, `/transfer/${way}`);
    expect(out).toMatch(
      /\nBROKEN +POST \/withdraw\/\w+ and POST \/transfer\/\w+: wrong data \(#1\+#2\)\n$/,
    );
    expect(out.includes("The function count_entries ran as one step")).toBe(
      way === "function" || way === "exception",
    );
  },
);

test("two requests for different rows are paired if a trigger reads their table", async () => {
  const { out } = await scan("/remove/1", "/remove/2");
  expect(out).toMatch(/^BROKEN +#1 POST \/remove\/1 and #2 POST \/remove\/2,/m);
});

test("a partner gets its later login, and the earlier request keeps the session that this login deleted", async () => {
  const { out } = await scan("/login/kim", "/leave", "/login/lee", "/leave");
  expect(out).toMatch(/^BROKEN +#2 POST \/leave and #4 POST \/leave,/m);
  expect(out).toContain("#2+#4: The race started with the writes of #3");
  expect(out).not.toContain("was sent with the session of");
});

test("a partner whose session the earlier request issued is sent with the previous one", async () => {
  const { out } = await scan("/login/kim", "/edit/title", "/edit/done");
  expect(out).toMatch(/^BROKEN +#2 POST \/edit\/title and #3 POST \/edit\/done,/m);
});

test.for([
  ["reads to its end", ""],
  ["abandons", " -m 2; sleep 2"],
])("a slow stream that the client %s is raced", async ([, suffix]) => {
  const flags = createOfficeFlags("/answer");
  const { out } = await run(undefined, {
    ...flags,
    scan: `${flags.scan}${suffix}`,
    noSandbox: true,
  });
  expect(out).toMatch(/\nBROKEN +POST \/answer twice: wrong data \(#1\)\n$/);
  expect(out).not.toContain("between requests");
});

test("a recorded statement reports the failure of its commit", async () => {
  expect((await scan("/note")).error).toContain("Request 1 (POST /note) got HTTP 409");
});

test("each bug is explained once and named in the last lines, with its route's words and without a token", async () => {
  const { out } = await scan("/login/kim", "/invites/accept", "/like/1", "/like/2");
  expect(out.trimEnd().split("\n").slice(-2)).toEqual([
    "BROKEN       POST /invites/accept twice: wrong data (#2)",
    "BROKEN       POST /like/:id twice: wrong data (#3, #3+#4)",
  ]);
  const explanations = out.match(/(?<=^-+\n).*?(?=\n\n)/gms) ?? [];
  expect(explanations.map((text) => text.split("\n").length <= 15)).toEqual([true, true]);
  expect(out).toMatch(/values \('accept', '\(hidden \d\)'\)/);
  expect(out).not.toMatch(/tok[\da-f]{8}/);
});
