import { expect, test } from "vitest";
import { findMarkerWarnings } from "./marker-warnings.ts";

const value = "<!-- receipts a/b stdout.txt /0 -->42<!-- /receipts -->";

test.for([
  [`${value} tests **pass**`, "starts with a comment"],
  [`- ${value} of ${value}`, "starts with a comment"],
  [`> <!-- note --> It is ${value}`, "starts with a comment"],
  [`It takes **${value}**ms`, "breaks the emphasis"],
  [`![tests](badges/tests-${value}.svg)`, "breaks the emphasis"],
  [`A <img alt="${value} tests">`, "breaks the emphasis"],
] as const)("%j gets one warning: %s", ([text, message]) => {
  expect(findMarkerWarnings(`Title\r\n\r\n${text}\n`)).toEqual([
    { line: 3, message: expect.stringContaining(message) },
  ]);
});

test.for([
  `&#8203;${value} tests`,
  `It is **${value}** or [${value}](a.md), and 2*${value}`,
  `| a |\n| - |\n| ${value} |`,
  `<p>\n${value}\n</p>`,
  `<div>\n\n    ${value}\n\n</div>`,
  `!!! note\n\n    It is ${value}.`,
  `\`\`\`md\n${value}\n\`\`\`\n\n\`${value}\``,
  "<!-- receipts a/b stdout.txt -->\n\n```\n42\n```\n\n<!-- /receipts -->",
  "<!-- receipts a/b r.json /r as table n --><!-- /receipts -->",
  "    <!-- Receipts -->",
])("%j gets no warning", (text) => {
  expect(findMarkerWarnings(text)).toEqual([]);
});
