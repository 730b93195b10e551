import { EventEmitter } from "node:events";
import { expect, test } from "vitest";
import { dropStartupReloads } from "./startup-reloads.ts";

test("a reload is dropped until the first request, and other messages are always sent", () => {
  const sent: unknown[][] = [];
  const ws = { send: (...message: unknown[]) => void sent.push(message) };
  const httpServer = new EventEmitter();
  dropStartupReloads({ ws, httpServer });
  ws.send({ type: "full-reload" });
  ws.send({ type: "error" });
  ws.send("custom", 1);
  httpServer.emit("request");
  ws.send({ type: "full-reload", path: "*" });
  expect(sent).toEqual([[{ type: "error" }], ["custom", 1], [{ type: "full-reload", path: "*" }]]);
});
