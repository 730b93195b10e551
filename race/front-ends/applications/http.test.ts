import { IncomingMessage } from "node:http";
import { Socket } from "node:net";
import { expect, test } from "vitest";
import { readResponse } from "./http.ts";

test("a body whose encoding names no compression is read as it is", async () => {
  const response = new IncomingMessage(new Socket());
  response.headers = { "content-encoding": "none" };
  response.push('{"errors": [{"message": "taken"}]}');
  response.push(null);
  const read = await new Promise((resolve) => readResponse(response, {}, resolve));
  expect(read).toMatchObject({ errors: "taken" });
});
