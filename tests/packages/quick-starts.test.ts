import { expect, test } from "vitest";
import { enginePackage } from "../../scripts/pack/engine-package.ts";
import { programPackage } from "../../scripts/pack/program-package.ts";
import { psql } from "../../scripts/test-programs.ts";
import { checkQuickStart, newReader } from "./check-quick-start.ts";
import { codeBlocksOf } from "./code-blocks.ts";
import { followGuide } from "./follow-guide.ts";

const guides = [
  ["race", () => programPackage("yichus")],
  ["admit", () => programPackage("yichus")],
  ["evenly", () => programPackage("evenly")],
  ["receipts", enginePackage],
] as const;

test.for(guides)(
  "the %s quick start works from the packed package and shows the real output in both languages",
  async ([name, pack]) => {
    checkQuickStart(await pack(), `docs/${name}/quick-start.md`, [
      `docs/ja/${name}/quick-start.md`,
    ]);
  },
);

test.skipIf(!psql.here())(
  "docs/race/node.md works from the packed package and shows the real output",
  async () => checkQuickStart(await programPackage("yichus"), "docs/race/node.md"),
);

test.for([
  ["a command that fails", "```sh\nfalse\ntrue\n```", "exited with code 1 instead of 0"],
  ["a command that should fail", "```sh exit=1\ntrue\n```", "exited with code 0 instead of 1"],
  ["an untested block", "```js\n1\n```", "a block must be sh"],
  ["a diff that does not apply", "```diff file=package.json\n-a\n+b\n```", "exactly one place"],
  [
    "a missing excerpt",
    '```sh\necho a\n```\n```text output from="b"\n```',
    "no line of the output",
  ],
] as const)("following a guide rejects %s", ([, guide, message]) => {
  expect(() => followGuide(codeBlocksOf(guide), newReader())).toThrow(message);
});
