import { expect, test } from "vitest";
import type { ScannedRace } from "./scan-result.ts";
import { listSingleUserRoutes } from "./single-user-routes.ts";

function toRace(header: string, users: readonly string[], verdict: string, secondRoute = "book") {
  const requests = ["book", secondRoute].map((shownRoute, index) => ({
    shownRoute,
    headers: [
      ["x-auth-tenant", "shop"],
      [header, users[index]],
    ],
  }));
  return { requests, verdict } as unknown as ScannedRace;
}

test.for<[string, string, string, boolean]>([
  ["authorization", "good", "book", false],
  ["cookie", "bounded", "book", false],
  ["x-user-id", "good", "book", false],
  ["x-request-id", "broken", "book", false],
  ["x-request-id", "good", "book", true],
  ["x-csrf-token", "good", "book", true],
  ["user-agent", "good", "book", true],
  ["authorization", "undecided", "book", true],
  ["authorization", "good", "cancel", true],
])(
  "with two values of %s in a %s race of book and %s, the route lacks a race of two users: %s",
  ([header, verdict, route, isListed]) => {
    const races = [
      toRace(header, ["ana", "ana"], "good"),
      toRace(header, ["ana", "ben"], verdict, route),
    ];
    expect(listSingleUserRoutes(races)).toEqual(isListed ? ["book"] : []);
  },
);
