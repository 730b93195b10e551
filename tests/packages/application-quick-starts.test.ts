import { test } from "vitest";
import { django, rails } from "../../scripts/test-programs.ts";
import { checkQuickStart } from "./check-quick-start.ts";
import { getPackage } from "./packed.ts";

test.for([
  ["docs/race/django.md", django],
  ["docs/race/rails.md", rails],
] as const)(
  "the commands in %s work with the packed package, and the page shows their actual output",
  async ([page, program], { skip }) => {
    skip(!program.isInstalled(), `${program.name} is not installed`);
    checkQuickStart(await getPackage("yichus"), page);
  },
);
