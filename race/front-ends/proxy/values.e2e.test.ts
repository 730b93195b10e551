import { afterAll, beforeAll, expect, test } from "vitest";
import { connect, textTypeParsers } from "../../database/session.ts";
import { type RaceServer, startServer } from "../../database/start-server.ts";
import { decodeValues } from "./values.ts";

let server: RaceServer;
beforeAll(async () => {
  server = await startServer();
});
afterAll(() => server.stop());

test.for([
  ["bool", ["t", "f"]],
  ["int2", ["-32768", "7"]],
  ["int4", ["-1", "2147483647"]],
  ["int8", ["-9223372036854775808", "42"]],
  ["oid", ["4294967295"]],
  ["float4", ["0.1", "-3", "12345.67"]],
  ["float8", ["0.1", "-3", "NaN", "Infinity"]],
  [
    "numeric",
    ["0", "0.00", "-12.50", "10000", "0.00001234", "123456789.000000001", "NaN", "-Infinity"],
  ],
  ["text", ["", "切符"]],
  ["varchar", ["a"]],
  ["uuid", ["0f8fad5b-d9cb-469f-a165-70867728950e"]],
  ["jsonb", ['{"a": [1]}']],
  ["bytea", ["\\x00ff"]],
  ["date", ["1999-12-31", "2024-02-29"]],
  ["timestamp", ["1969-07-20 20:17:40.5", "2024-01-01 00:00:00", "2024-01-01 00:00:10.000001"]],
  ["timestamptz", ["2024-01-01 12:00:00.25+00"]],
] as const)(
  "a binary %s value decodes to the text that the server prints",
  async ([type, values]) => {
    const client = await connect({ host: server.directory, database: "postgres" });
    const {
      rows: [typeInfo],
    } = await client.query("select oid, typsend::text from pg_type where oid = $1::regtype", [
      type,
    ]);
    for (const value of values) {
      const text = `select $1::${type} as text, encode(${typeInfo.typsend}($1::${type}), 'hex') as hex`;
      const {
        rows: [row],
      } = await client.query({ text, values: [value], types: textTypeParsers });
      expect(decodeValues([Buffer.from(row.hex, "hex")], [1], [typeInfo.oid])).toEqual([row.text]);
    }
    await client.end();
  },
);

test("decodeValues applies each format code to the value at its position, and shows an undecodable binary value in hexadecimal", () => {
  const infinity = Buffer.from("7fffffffffffffff", "hex");
  const values = [infinity, Buffer.from("1"), null, Buffer.from([1])];
  expect(decodeValues(values, [1, 0, 1, 1], [1114, 23, 23, 23])).toEqual([
    "\\x7fffffffffffffff",
    "1",
    null,
    "\\x01",
  ]);
});
