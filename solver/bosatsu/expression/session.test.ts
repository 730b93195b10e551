import { expect, test } from "vitest";
import { emptySource } from "./compile-expression.ts";
import { handleReplLine, type ReplSession } from "./session.ts";

/** Returns the response to each line, with errors cut to their first line. */
function runLines(...lines: readonly string[]): readonly string[] {
  let session: ReplSession = { sources: [emptySource], pendingInput: "" };
  return lines.map((line) => {
    const answer = handleReplLine(session, line, () => {});
    session =
      answer.session.sources.length === 0
        ? { sources: [emptySource], pendingInput: "" }
        : answer.session;
    return answer.text?.trim() ?? answer.error?.split("\n")[0] ?? "";
  });
}

test.each([
  [
    "values with their types",
    ["add(1, 2)", "'a'", "[1, 2]"],
    ["3: Int", '"a": String', "[1, 2]: List[Int]"],
  ],
  [
    "definitions are kept, and may be given anew",
    ["x = 1", "x.add(1)", "x = 5", "x"],
    ["", "2: Int", "", "5: Int"],
  ],
  [
    "a definition over several lines",
    ["def f(n: Int) -> Int:", "  m = n.add(1)", "  m", "", "f(2)"],
    ["", "", "", "", "3: Int"],
  ],
  ["a type", [":type x -> x"], ["forall a. a -> a"]],
  [
    "an import",
    ["from Bosatsu/Json import render_Json, JInt", "render_Json(JInt(1))"],
    ["", '"1": String'],
  ],
  [
    "a faulty definition is not kept",
    ["x = nope", "x"],
    ["expression:2:5: VarNotInScope", "expression:1:1: VarNotInScope"],
  ],
  [
    "what was defined is forgotten",
    ["x = 1", ":forget", "x"],
    ["", "", "expression:1:1: VarNotInScope"],
  ],
  ["a function has no text", ["x -> x"], [expect.stringContaining("forall a. a -> a")]],
  ["an unknown word", [":help"], ["Unknown command. Use :type EXPRESSION, :forget or :quit."]],
])("%s", (_, lines, responses) => {
  expect(runLines(...lines)).toEqual(responses);
});
