import { expect, test } from "vitest";
import { buildEnginePackage } from "../../scripts/pack/engine-package.ts";
import { getProgramPackage } from "../../scripts/pack/program-package.ts";
import { psql } from "../../scripts/test-programs.ts";
import { checkQuickStart, createReaderEnvironment } from "./check-quick-start.ts";
import { parseCodeBlocks } from "./code-blocks.ts";
import { followGuide } from "./follow-guide.ts";

const guides = [
  ["race", () => getProgramPackage("yichus")],
  ["admit", () => getProgramPackage("yichus")],
  ["evenly", () => getProgramPackage("evenly")],
  ["receipts", buildEnginePackage],
] as const;

test.for(guides)(
  "the %s quick start works from the packed package and shows the real output in both languages",
  async ([name, pack]) => {
    checkQuickStart(await pack(), `docs/${name}/quick-start.md`, [
      `docs/ja/${name}/quick-start.md`,
    ]);
  },
);

test("docs/interleave/quick-start.md works from the packed package and shows the real output", async () =>
  checkQuickStart(await getProgramPackage("yichus"), "docs/interleave/quick-start.md"));

test.skipIf(!psql.isInstalled())(
  "docs/race/node.md works from the packed package and shows the real output",
  async () => checkQuickStart(await getProgramPackage("yichus"), "docs/race/node.md"),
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
  expect(() => followGuide(parseCodeBlocks(guide), createReaderEnvironment())).toThrow(message);
});
