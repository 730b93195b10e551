import { createHash, randomUUID } from "node:crypto";
import type { IncomingHttpHeaders } from "node:http";
import { expect, test } from "vitest";
import { formatViolation, type Slot, simulateRace } from "../../drivers/simulated-race.testing.ts";
import type { WorkContext } from "../proxy/proxied-call.ts";
import { formatCallStatus } from "./backend.ts";
import { getCallStatus, readReply, toCallResult } from "./calls.ts";
import { readResponseContent } from "./response-content.ts";

type Response = readonly [status: number, body?: unknown, headers?: IncomingHttpHeaders];
type Handler = (slot: Slot, name: string) => Response;

/** Races two requests. A scan prints the harm `response` as "differs", and any other as "BROKEN". */
async function judge(handle: Handler): Promise<string> {
  const call = (slot: Slot, name: string) => {
    const [status, body = {}, headers = {}] = handle(slot, name);
    const text = typeof body === "string" ? body : JSON.stringify(body);
    const content = readResponseContent(text, headers, {});
    const context = { lastError: () => undefined } as WorkContext;
    return toCallResult({ status, location: headers.location, ...content }, context);
  };
  const coverage = { getStatus: getCallStatus };
  const options = { readReply, formatStatus: formatCallStatus, coverage };
  return formatViolation(await simulateRace(call, options));
}

/** Takes the slot if it was free a moment ago. */
function take(slot: Slot, holder = "used"): boolean {
  if (slot.seen === "free") slot.save(holder);
  return slot.seen === "free";
}

const createPin = () => `p${randomUUID().slice(0, 7)}`;
const createForm = () => `<input type="hidden" name="_token" value="${randomUUID()}">`;
const toPage = (text: string) => `<p>Your code: ${text}.</p><p>Request ${randomUUID()}</p>`;
const redirect = (location: string): Response => [302, "", { location }];

let time = Date.UTC(2030, 0, 1);
const readClock = () => time++;

test.for<[string, () => Response, () => Response]>([
  ["is short", () => [200, { code: createPin() }], () => [400, { code: "EXPIRED" }]],
  ["is in a page", () => [200, toPage(createPin())], () => [400, toPage("expired")]],
  ["is named id", () => [200, { id: randomUUID() }], () => [400]],
  [
    "is in a sentence",
    () => [200, { message: `Your key is ${randomUUID()}.` }],
    () => [400, { message: "code_was_already_used" }],
  ],
  ["is in a redirect", () => redirect(`/home?token=${randomUUID()}`), () => redirect("/login")],
  [
    "is only absent from the refusal",
    () => [200, { key: randomUUID() }],
    () => [200, { used: true }],
  ],
])(
  "two accepted requests do harm if each gets a credential that %s",
  async ([, accept, refuse]) => {
    expect(await judge((slot) => (take(slot) ? accept() : refuse()))).toMatch(
      /^accepted: both requests are accepted, and each gets a new credential/,
    );
  },
);

test.for<[string, () => Response, () => Response]>([
  [
    "a form's token",
    () => [200, toPage("cancelled") + createForm()],
    () => [404, toPage("unknown")],
  ],
  [
    "a constant token",
    () => [200, { ticket: createHash("sha256").update("kim").digest("hex") }],
    () => [400],
  ],
  ["a time", () => [200, { at: new Date(readClock()) }], () => [409]],
])("two accepted requests that each get %s only differ", async ([, accept, refuse]) => {
  expect(await judge((slot) => (take(slot) ? accept() : refuse()))).toMatch(
    /^response: both requests are accepted, which does harm if their responses grant/,
  );
});

const usedError = { code: -32000, message: "used" };
const toFlash = (text: string) => ({
  location: "/home",
  "set-cookie": [`flash=${encodeURIComponent(text)}; Path=/`],
});

const refusals: [string, (ok: boolean) => Response, string][] = [
  ["a flag", (ok) => [200, { ok }], "gets true instead of false in the member ok"],
  [
    "a list of errors",
    (ok) => [200, { data: { userErrors: ok ? [] : ["closed"] } }],
    "gets an empty list instead of a list with items in the member data.userErrors",
  ],
  [
    "a JSON-RPC error",
    (ok) => [200, { jsonrpc: "2.0", ...(ok ? { result: 1 } : { error: usedError }) }],
    'instead of HTTP 200 (errors: "-32000 used")',
  ],
  [
    "a redirect's parameter",
    (ok) => redirect(ok ? "/home" : "/home?error=used"),
    "is redirected to /home instead of /home?error",
  ],
  [
    "a word",
    (ok) => [200, { status: ok ? "ok" : "failed" }],
    'gets "ok" instead of "failed" in the member status',
  ],
  [
    "a number beside a time",
    (ok) => [200, { code: ok ? 0 : 4001, at: readClock() }],
    "gets 0 instead of 4001 in the member code",
  ],
  [
    "a plain text",
    (ok) => [200, ok ? "ok" : "failed"],
    'gets "ok" instead of "failed" in its response',
  ],
  [
    "a word in a page",
    (ok) => [200, toPage(ok ? "applied" : "expired") + createForm()],
    "gets the value of a first request in its response",
  ],
  [
    "a zero instead of a varying number",
    (ok) => [200, { order: ok ? readClock() : 0 }],
    "gets the value of a first request in the member order",
  ],
  [
    "a word instead of a code",
    (ok) => [200, { gift: ok ? "GIFT-4821" : "none" }],
    "gets the value of a first request in the member gift",
  ],
  [
    "an additional header",
    (ok) => [200, {}, ok ? {} : { "x-error": "E409" }],
    "gets nothing instead of the header x-error in its headers",
  ],
  [
    "a header's value",
    (ok) => [200, {}, { "hx-trigger": ok ? "saved" : "failed" }],
    'gets "saved" instead of "failed" in the header hx-trigger',
  ],
  [
    "a cookie",
    (ok) => [303, {}, toFlash(ok ? "Now redeemed" : "Already used")],
    'gets "Now redeemed" instead of "Already used" in the cookie flash',
  ],
];

test.for(refusals)(
  "a missing refusal that only %s shows differs, and does harm if a value is lost",
  async ([, respond, difference]) => {
    const repeated = await judge((slot) => respond(take(slot)));
    expect(repeated).toMatch(/^response: /);
    expect(repeated).toContain(difference);
    expect(await judge((slot, name) => respond(take(slot, name)))).toMatch(
      /^accepted: .*but slots.holder keeps the value of only one/,
    );
  },
);

test("two accepted requests do harm if a time that is no reading of the clock is lost", async () => {
  const start: Handler = (slot, name) => [
    take(slot, `2030-01-01 10:00:${name === "ana" ? 10 : 11}`) ? 200 : 409,
  ];
  expect(await judge(start)).toMatch(/^accepted: .*keeps the value of only one/);
});

test.for<[string, Handler, RegExp]>([
  [
    "appends to a text that it has read",
    (slot) => {
      slot.save(`${slot.seen},${randomUUID()}`);
      return [200];
    },
    /^values: .*slots.holder loses an appended value/,
  ],
  [
    "creates a key on first use",
    (slot) => {
      const key = randomUUID();
      return [200, { key: take(slot, key) ? key : slot.seen }];
    },
    /^accepted: .*one gets a value that is not stored \(key\)/,
  ],
  [
    "replaces a key",
    (slot) => {
      const key = randomUUID();
      slot.save(key);
      return [200, { key }];
    },
    /^none/,
  ],
  [
    "reports the result of its guarded update",
    (slot) => [
      200,
      { status: slot.seen === "free" && slot.saveIfUnchanged("used") ? "ok" : "failed" },
    ],
    /^none/,
  ],
  [
    "wrongly believes that it was first, and writes nothing",
    (slot, name) => {
      if (slot.seen === "free") slot.saveIfUnchanged(name);
      return [200, { isFirst: slot.seen === "free" }];
    },
    /^response: /,
  ],
  [
    "gets a duration in a header",
    (slot) => [200, {}, { "x-runtime": take(slot) ? "2ms" : "1ms" }],
    /^none/,
  ],
  [
    "is redirected to a random id",
    (slot) => {
      take(slot);
      return redirect(`/links/${randomUUID()}?at=${readClock()}`);
    },
    /^none/,
  ],
])("a request that %s gets its verdict", async ([, handle, expected]) => {
  expect(await judge(handle)).toMatch(expected);
});
