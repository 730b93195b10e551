import { test } from "vitest";
import { getProgramPackage } from "../../scripts/pack/program-package.ts";
import { django, rails } from "../../scripts/test-programs.ts";
import { checkQuickStart } from "./check-quick-start.ts";

test.for([
  ["docs/race/django.md", django],
  ["docs/race/rails.md", rails],
] as const)(
  "%s works from the packed package and shows the real output",
  async ([page, program], { skip }) => {
    skip(!program.isInstalled(), `${program.name} is not installed`);
    checkQuickStart(await getProgramPackage("yichus"), page);
  },
);
