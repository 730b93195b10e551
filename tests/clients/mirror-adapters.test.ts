import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { scanSchema } from "@receipts/formats/solver/scan.ts";
import { expect, onTestFinished, test } from "vitest";
import { django, djangoRestFramework, rails } from "../../scripts/install/test-programs.ts";
import { applications, manage, race, scan, testMirrorScans } from "./mirror-scan.ts";

testMirrorScans([
  ["manage.py test", "django", `${manage} test`, django],
  ["Minitest", "rails", "/usr/bin/ruby likes_test.rb", rails],
]);

test.for([
  ["the scanned server's database", "TEST_DATABASE=$SCANNED"],
  ["sqlite", "TEST_ENGINE=sqlite3"],
])("an adapter refuses to copy the rows of a test that runs on %s", ([source, env], { skip }) => {
  skip(!django.isInstalled());
  const { status, stderr } = scan("django", `${env} ${manage} test --keepdb`);
  expect([status, stderr]).toEqual([2, expect.stringContaining(`the test runs on ${source}`)]);
  expect(stderr).not.toContain("The scan command failed");
});

test("the user of force_authenticate is raced, only with the scan's secret, and again in a saved finding", ({
  skip,
}) => {
  skip(!django.isInstalled() || !djangoRestFramework.isInstalled());
  const directory = mkdtempSync(join(tmpdir(), "findings-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const env = { ...applications.django.env, DJANGO_SETTINGS_MODULE: "stars.settings" };
  const commands = ["--setup", `${manage} migrate`, "--serve", applications.django.serve];
  const flags = [
    "--scan",
    `${manage} test stars.checks`,
    "--adapter",
    "django",
    "--save",
    directory,
  ];
  const { status, stdout, stderr } = race(
    "django",
    [...commands, ...flags, "--format", "json"],
    env,
  );
  expect(status, stderr).toBe(1);
  expect(scanSchema.parse(JSON.parse(stdout)), stderr).toMatchObject({
    commandFailed: false,
    races: [{ requests: [{ route: "POST /token" }, { number: 1 }], verdict: "broken" }],
    leftOut: [{ route: "POST /unsaved", reason: expect.stringContaining("not a saved model") }],
  });
  const finding = join(directory, "post-token-twice.json");
  expect(stdout + readFileSync(finding, "utf8")).not.toMatch(/secret/i);
  const again = race("django", [finding], env);
  expect([again.status, again.stdout], again.stderr).toEqual([
    1,
    expect.stringContaining("BROKEN"),
  ]);
});
