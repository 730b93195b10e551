import { expect, test } from "vitest";
import { checkQuickStart, createReaderEnvironment } from "./check-quick-start.ts";
import { parseCodeBlocks } from "./code-blocks.ts";
import { followGuide } from "./follow-guide.ts";
import { getPackage } from "./packed.ts";

// The `e2e` workflow also follows these guides on the oldest and the newest Node.

test.for([
  ["receipts", "receipts"],
  ["race", "yichus"],
  ["evenly", "evenly"],
] as const)(
  "the %s quick start works from the packed package and shows the real output in both languages",
  async ([name, packageName]) => {
    checkQuickStart(await getPackage(packageName), `docs/${name}/quick-start.md`, [
      `docs/ja/${name}/quick-start.md`,
    ]);
  },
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
