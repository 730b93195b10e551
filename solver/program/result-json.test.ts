import { type ExactJson, isJsonArray, readExactJson } from "@receipts/formats/json/exact-json.ts";
import { expect, test } from "vitest";
import { valueToJson } from "../bosatsu/evaluate/value-to-json.ts";
import { loadTestProgram } from "../bosatsu/run.testing.ts";
import { toResultJson } from "./result-json.ts";

const source = `
struct Pair(left: Int, right: String)
struct Box[a](inside: a)
enum Color: Red, Green(depth: Int), Blue(pair: Pair, more: List[Int])
struct Only

int = 12345678901234567890123
list = [1, -2, 0]
empty: List[Int] = []
words = ("a\\"b", .'c', True, ())
pair = Pair(1, "x")
box = Box(Box([Pair(1, "y")]))
red = Red
green = Green(3)
blue = Blue(Pair(-1, ""), [7])
only = Only
some_value = Some(3)
none_value: Option[Int] = None
nested: Option[Option[Int]] = Some(None)
float = (1.5, 100.0)
dict = {"b": 1, "a": 2}
digits = {"10": 1, "9": 2}
special = {"__proto__": True}
by_int = empty_Dict(Order(cmp_Int)).add_key(10, "x").add_key(9, "y")
`;

const { types, value, type } = loadTestProgram(source);

/** A slow reference: takes the value's parsed JSON text and converts every number to a string. */
function toExpectedJson(json: ExactJson): unknown {
  if (json === null || typeof json === "string" || typeof json === "boolean") return json;
  if (typeof json === "number" || typeof json === "bigint") return String(json);
  if (isJsonArray(json)) return json.map(toExpectedJson);
  const entries = Array.from(json, ([key, item]) => [key, toExpectedJson(item)] as const);
  if (entries.some(([key]) => /^\d+$/.test(key) || key === "__proto__")) return entries;
  return Object.fromEntries(entries);
}

const names = [...source.matchAll(/^(\w+)(?:: .*)? = /gm)].map(([, name = ""]) => name);

test.for(names)("toResultJson encodes %s as its regular JSON with numbers as strings", (name) => {
  const text = valueToJson(value(name), type(name), types);
  const parsed = readExactJson(text.ok ? text.value : "");
  if (!parsed.ok) throw new Error(parsed.error.message);
  const actual = toResultJson(value(name), type(name), types);
  expect(actual).toEqual(toExpectedJson(parsed.value));
  expect(JSON.stringify(actual)).toBe(JSON.stringify(toExpectedJson(parsed.value)));
});
