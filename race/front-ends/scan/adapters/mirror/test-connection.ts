// The protocol of django.py and rails.rb, in lines of JSON. A test connects for each request. It reports the request,
// handles it, and reports the status. After each report, it answers queries until it receives null.

import type { Socket } from "node:net";
import { createInterface } from "node:readline";
import * as z from "zod/mini";
import { RaceProblem } from "../../../../common/problem.ts";
import type { HttpRequest } from "../../../applications/http.ts";

export type TestConnection = {
  readonly readRequest: () => Promise<TestRequest>;
  /** Lets the test handle its request, and returns the status unless it raised an exception. */
  readonly handle: () => Promise<number | undefined>;
  /** Returns the one text that a query gives in the test's own session, which sees its uncommitted rows. */
  readonly query: (sql: string) => Promise<string>;
  /** Lets the test continue without further queries. */
  readonly release: () => void;
};

type TestRequest = HttpRequest & {
  /** Why it cannot be mirrored. */
  readonly obstacle: string | undefined;
};

const requestSchema = z.object({
  path: z.string(),
  /** The CGI variables, with one character per byte. */
  variables: z.record(z.string(), z.string()),
  /** In Base64. */
  body: z.optional(z.string()),
  /** The kind of the test's database. */
  vendor: z.optional(z.string()),
  /** The name of a client whose requests cannot be mirrored. */
  unsupported: z.optional(z.string()),
  /** Any other reason why the request cannot be mirrored. */
  obstacle: z.optional(z.string()),
});

const statusSchema = z.object({ status: z.optional(z.int()) });
const answerSchema = z.union([z.object({ value: z.string() }), z.object({ error: z.string() })]);

export function createTestConnection(socket: Socket): TestConnection {
  const input = socket.on("error", () => undefined);
  const lines = createInterface({ input })
    .on("error", () => undefined)
    [Symbol.asyncIterator]();
  const read = async (): Promise<unknown> => {
    const { done, value } = await lines.next();
    if (done) throw new RaceProblem("the test ended during the request");
    return JSON.parse(value);
  };
  const ask = (sql: string | null) => {
    socket.write(`${JSON.stringify(sql)}\n`);
    return read();
  };
  return {
    readRequest: async () => toTestRequest(requestSchema.parse(await read())),
    handle: async () => statusSchema.parse(await ask(null)).status,
    query: async (sql) => {
      const answer = answerSchema.parse(await ask(sql));
      if ("value" in answer) return answer.value;
      throw new RaceProblem(`the test's rows could not be read: ${answer.error}`);
    },
    release: () => {
      const answerNull = (): Promise<unknown> => ask(null).then(answerNull, () => socket.destroy());
      void answerNull();
    },
  };
}

function toTestRequest(report: z.infer<typeof requestSchema>): TestRequest {
  const { path, variables, vendor = "", unsupported } = report;
  const { REQUEST_METHOD: method = "GET", QUERY_STRING: query } = variables;
  const body = Buffer.from(report.body ?? "", "base64");
  const headers = Object.entries(variables)
    .filter(([name, value]) => /^(HTTP_|CONTENT_TYPE$)/.test(name) && value !== "")
    .map(([name, value]) => [toHeaderName(name), value.trim()] as const);
  const obstacle = [
    unsupported !== undefined && `${unsupported} is not supported; use the synchronous client`,
    !/^postg/i.test(vendor) &&
      `the test runs on ${vendor}; make it read DATABASE_URL or the PG* variables`,
    report.obstacle,
  ].find((each) => each !== false);
  return {
    method,
    path: (query ? `${path}?${query}` : path).replace(/[^!-~]/g, escapeByte),
    headers: [...headers, ["content-length", String(body.length)]],
    body,
    obstacle,
  };
}

function toHeaderName(variable: string): string {
  return variable
    .replace(/^HTTP_/, "")
    .replaceAll("_", "-")
    .toLowerCase();
}

function escapeByte(character: string): string {
  return `%${Buffer.from(character, "latin1").toString("hex")}`;
}
