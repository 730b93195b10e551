import { fileURLToPath } from "node:url";
import { scanSchema } from "@receipts/formats/solver/scan.ts";
import { expect, test } from "vitest";
import { createCommandRunner } from "../../drivers/replay/command.testing.ts";

const runCommand = await createCommandRunner();

const application = {
  serve: `exec '${process.execPath}' '${fileURLToPath(new URL("fixture/counters.mjs", import.meta.url))}'`,
  noSandbox: true,
};

const post = (path: string, body: string) =>
  `'${process.execPath}' -e 'fetch(process.env.YICHUS_URL + "${path}", { method: "POST", body: "${body}" })'`;

test("each GraphQL mutation is a route, and an action that is stored in JSON keeps its name", async () => {
  const scan = [
    post("/graphql", "mutation { like }"),
    post("/graphql", "mutation { vote }"),
    post("/deposit", ""),
  ].join(" && ");
  const { out } = await runCommand(undefined, { ...application, scan });
  expect(out.match(/(?<=^BROKEN +)POST.*/gm)?.sort()).toEqual([
    "POST /deposit twice: wrong data (#3)",
    "POST /graphql (like) twice: wrong data (#1)",
    "POST /graphql (vote) twice: wrong data (#2)",
  ]);
  expect(out).toMatch(/^BROKEN +#1 POST \/graphql \(like\) twice, /m);
});

test("two actions that share a route, because their names are keys, are saved as variants", async () => {
  const scan = `${post("/visit", "reset")} && ${post("/topup", "a")}`;
  const { out } = await runCommand(undefined, { ...application, scan, format: "json" });
  const requests = scanSchema.parse(JSON.parse(out)).races.flatMap(({ requests }) => requests);
  const [visit, topup] = [1, 2].map((wanted) => requests.find(({ number }) => number === wanted));
  const expected = { route: "POST /:id", variant: expect.stringMatching(/^[\da-f]{4}$/) };
  expect([visit, topup]).toMatchObject([expected, expected]);
  expect(visit?.variant).not.toBe(topup?.variant);
});

test("the only word of a path is printed, even if it is also a key", async () => {
  const { out } = await runCommand(undefined, { ...application, scan: post("/topup", "a") });
  expect(out).toContain("POST /topup twice: wrong data (#1)");
});

test("a strict scan says why a bounded race fails it", async () => {
  const { status, error } = await runCommand(undefined, {
    ...application,
    scan: post("/", "reset"),
    strict: true,
  });
  expect([status, error]).toEqual([1, expect.stringContaining("Raise --preemptions")]);
});
