import { expect, test } from "vitest";
import { describeRequest } from "./choose-races.ts";
import { type RaceAllOptions, raceAll } from "./race-all.ts";
import type { RecordedRequest } from "./record.ts";
import { retargetRequest } from "./retarget-request.ts";
import { formatNumbers, type ScannedRace } from "./scan-result.ts";
import { findTablePairs, tablePairsMax } from "./table-pairs.ts";

type Tables = Record<string, readonly (readonly string[])[]>;

type Details = { readonly changed?: Tables; readonly headers?: unknown; readonly body?: string };

const columnsByTable = { orders: ["id", "slug", "total", "note"], items: ["id", "order_id"] };

const schema = {
  definition: {
    tables: Object.entries(columnsByTable).map(([name, columns], oid) => {
      return { name, oid, columns, numbers: [...columns.keys()], primaryKey: [0] };
    }),
    relations: new Map(),
    idDomains: [],
    code: { ownFunctions: new Set(), queriesOnWrite: new Set() },
  },
};

/** Returns a request whose state has two orders, `id` and `id + 1`. The items `id + 2` and `id + 3` belong to one each. */
function record(id: number, line: string, sql: string, { changed, ...rest }: Details = {}) {
  const [method, path] = line.split(" ");
  const rows: Tables = {
    orders: [id, id + 1].map((each) => [`${each}`, `order-${each}`, "0", ""]),
    items: [id, id + 1].map((each) => [`${each + 2}`, `${each}`]),
  };
  const toState = (tables: Tables) => ({ schema, rows: new Map(Object.entries(tables)) });
  const statements = sql.split("; ").map((text) => ({ text, parameters: [] }));
  const effect = { before: toState(rows), after: toState({ ...rows, ...changed }), statements };
  const request = { number: id, method, path, label: line, headers: [], body: "", status: 200 };
  return describeRequest({ ...request, ...effect, ...rest } as unknown as RecordedRequest);
}

/** Returns a request that sets a column of the order `id + 1`. */
function update(id: number, action: string, column: "total" | "note", rest = {}) {
  const orders = [id, id + 1].map((each) => [`${each}`, `order-${each}`, "0", ""]);
  orders[1]?.splice(columnsByTable.orders.indexOf(column), 1, "5");
  const sql = `update orders set ${column} = 5 where id = ${id + 1}`;
  return record(id, `POST /orders/${id + 1}/${action}`, sql, { changed: { orders }, ...rest });
}

const target = update(10, "pay", "total", { headers: [["cookie", "ana"]], body: "_csrf=one" });

test.for([
  ["GET /orders/order-20", "select from orders where slug = 'order-20'", "/orders/order-11"],
  ["GET /items/22", "select from items where id = 22", "/items/13"],
  ["GET /orders/20/items", "select from items where order_id = 20", "/orders/11/items"],
  ["GET /compare/20/21", "select from orders where id in (20, 21)", "/compare/11/10"],
] as const)("%s, which sends %s, is retargeted to %s", ([line, sql, path]) => {
  expect(retargetRequest(record(20, line, sql), target)[0]?.path).toBe(path);
});

test("a request is tried with the target's login and then with its own, and keeps the headers of its body", () => {
  const headers = Object.entries({
    authorization: "ben",
    "content-type": "a/b",
    "content-length": "9",
  });
  const variants = retargetRequest(
    update(20, "ship", "note", { headers, body: "_csrf=other" }),
    target,
  );
  expect(variants.map(({ headers, body }) => `${headers.join(" ")} ${body}`)).toEqual([
    "content-type,a/b content-length,9 cookie,ana _csrf=one",
    "authorization,ben content-type,a/b content-length,11 _csrf=other",
  ]);
});

test("routes that write the same column come first, a read comes last, and a new row with its own key has no pair", () => {
  const lookup = "select total from orders where id = 40";
  const created = [50, 51, 52].map((each) => [`${each}`, `order-${each}`, "0", ""]);
  const pairs = findTablePairs([
    record(40, "GET /orders/40", `${lookup}; ${lookup}`),
    update(10, "pay", "total"),
    update(20, "annotate", "note"),
    update(30, "refund", "total"),
    record(50, "POST /orders", "insert into orders default values", {
      changed: { orders: created },
    }),
  ]);
  expect(pairs.map(({ attempts }) => formatNumbers(attempts[0])).join(" ")).toBe(
    "#10+#30 #10+#20 #20+#30 #10+#40 #30+#40",
  );
});

test("a table gets a limited number of pairs, apart from those of an expected result", async () => {
  const actions = ["pay", "ship", "close", "refund", "open", "mark"];
  const requests = actions.map((action, index) => update(10 * (index + 1), action, "total"));
  const count = async (options: RaceAllOptions) => {
    const { counts } = await raceAll(
      requests,
      async (pair) => ({ requests: pair, verdict: "good" }) as unknown as ScannedRace,
      { ...options, tablePairs: findTablePairs(requests) },
    );
    return [counts.routePairs, counts.unracedRoutePairs];
  };
  expect(await count({})).toEqual([tablePairsMax, 15 - tablePairsMax]);
  expect(await count({ isMissing: () => true })).toEqual([15, 0]);
});
