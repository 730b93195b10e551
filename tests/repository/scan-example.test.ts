import { readFileSync } from "node:fs";
import { decodeManifest } from "@receipts/formats/engine/manifest.ts";
import { expect, test } from "vitest";

test("the manual for applications starts with the command and the verdict of the sample shop's scan", () => {
  const manual = readFileSync("docs/race/applications.md", "utf8");
  const [command = "", output] = [...manual.matchAll(/^```\w+\n(.*?)\n```/gms)].map(
    ([, text]) => text,
  );
  const words = command.match(/'.*?'|\S+/g)?.map((word) => word.replaceAll("'", "")) ?? [];
  const { runs } = decodeManifest(readFileSync("deploy-manifest.json", "utf8"));
  const run = runs.find(({ id }) => id === "race/shop/scan") ?? expect.fail("no such run");
  expect([...words, "--result", "scan.json"]).toEqual(["npx", "--no", "--", ...run.command]);
  expect(manual).toContain(run.directory);
  expect(output).toBe(readFileSync("accepted/race/shop/scan/stdout.txt", "utf8").split("\n")[0]);
});
