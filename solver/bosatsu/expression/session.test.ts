import { expect, test } from "vitest";
import { emptySource } from "./compile-expression.ts";
import { handleReplLine, type ReplSession } from "./session.ts";

/** Returns the response to each line, with errors cut to their first line. */
function runLines(...lines: readonly string[]): readonly string[] {
  let session: ReplSession = { sources: [emptySource], pendingInput: "" };
  return lines.map((line) => {
    const response = handleReplLine(session, line, () => {});
    session =
      response.session.sources.length === 0
        ? { sources: [emptySource], pendingInput: "" }
        : response.session;
    return response.text?.trim() ?? response.error?.split("\n")[0] ?? "";
  });
}

test.each([
  [
    "prints each value with its type",
    ["add(1, 2)", "'a'", "[1, 2]"],
    ["3: Int", '"a": String', "[1, 2]: List[Int]"],
  ],
  [
    "keeps definitions, and allows redefining them",
    ["x = 1", "x.add(1)", "x = 5", "x"],
    ["", "2: Int", "", "5: Int"],
  ],
  [
    "accepts a definition that spans several lines",
    ["def f(n: Int) -> Int:", "  m = n.add(1)", "  m", "", "f(2)"],
    ["", "", "", "", "3: Int"],
  ],
  [":type prints the type of an expression", [":type x -> x"], ["forall a. a -> a"]],
  [
    "makes imported names available",
    ["from Bosatsu/Json import render_Json, JInt", "render_Json(JInt(1))"],
    ["", '"1": String'],
  ],
  [
    "discards a definition that has an error",
    ["x = nope", "x"],
    ["expression:2:5: VarNotInScope", "expression:1:1: VarNotInScope"],
  ],
  [
    ":forget removes all definitions",
    ["x = 1", ":forget", "x"],
    ["", "", "expression:1:1: VarNotInScope"],
  ],
  [
    "prints the type of a function value",
    ["x -> x"],
    [expect.stringContaining("forall a. a -> a")],
  ],
  [
    "reports an unknown command",
    [":help"],
    ["Unknown command. Use :type EXPRESSION, :forget or :quit."],
  ],
])("in the REPL: %s", (_, lines, responses) => {
  expect(runLines(...lines)).toEqual(responses);
});
