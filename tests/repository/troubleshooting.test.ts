import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { findCloneProblem } from "../../scripts/common/git-checks.ts";

test.skipIf(findCloneProblem("."))(
  "every message that docs/troubleshooting.md quotes from our programs is in their sources",
  () => {
    const page = readFileSync("docs/troubleshooting.md", "utf8");
    const messages = [...page.matchAll(/^\| `([^`]+)` \|/gm)].map(([, message = ""]) => message);
    const patterns = [
      "solver/*.ts",
      "race/*.ts",
      "ledger/*.ts",
      "engine/*.ts",
      "lib/*.ts",
      ":!*.test*.ts",
    ];
    const sources = execFileSync("git", ["ls-files", "-z", ...patterns], { encoding: "utf8" })
      .split("\0")
      .filter(Boolean)
      .map((file) => readFileSync(file, "utf8"))
      .join("\n");
    expect(messages).not.toEqual([]);
    // An ellipsis stands for a part of the message that varies.
    const parts = messages.flatMap((message) => message.split("…").map((part) => part.trim()));
    expect(parts.filter((part) => !sources.includes(part))).toEqual([]);
  },
);
