import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { scanSchema } from "@receipts/formats/solver/scan.ts";
import { expect, onTestFinished, test } from "vitest";
import { inRoot } from "../../scripts/common/paths.ts";
import {
  django,
  djangoRestFramework,
  pytestDjango,
  rails,
  rspecRails,
} from "../../scripts/install/test-programs.ts";
import { canSandbox } from "../support/can-sandbox.ts";
import { nightly } from "../support/nightly.ts";

const python = "/usr/bin/python3";
const manage = `${python} manage.py`;

const applications = {
  django: {
    setup: `${manage} migrate --run-syncdb && echo "SCANNED=$PGDATABASE" >> "$YICHUS_VALUES"`,
    serve: `${python} -m gunicorn -b 127.0.0.1:$PORT 'django.core.wsgi:get_wsgi_application()'`,
    env: { DJANGO_SETTINGS_MODULE: "likes.settings", PYTHONDONTWRITEBYTECODE: "1" },
  },
  rails: {
    setup:
      "psql -Xc 'create table albums (id serial primary key, title text, likes int default 0)'",
    serve: "/usr/bin/puma -b tcp://127.0.0.1:$PORT",
    env: { RAILS_ENV: "test" },
  },
};

function scan(name: keyof typeof applications, command: string, ...flags: readonly string[]) {
  const { setup, serve, env } = applications[name];
  const args = ["--setup", setup, "--serve", serve, "--scan", command, "--adapter", name];
  return race(name, [...args, ...flags], env);
}

function race(name: keyof typeof applications, flags: readonly string[], env: NodeJS.ProcessEnv) {
  const args = canSandbox() ? flags : [...flags, "--no-sandbox"];
  return spawnSync(process.execPath, [inRoot("solver/yichus.mjs"), "race", ...args], {
    cwd: inRoot(`tests/clients/applications/${name}-suite`),
    env: { ...process.env, ...env },
    encoding: "utf8",
  });
}

test.for([
  ["manage.py test", "django", `${manage} test`, django],
  ["Minitest", "rails", "/usr/bin/ruby likes_test.rb", rails],
  ...nightly(
    ["pytest", "django", `${python} -m pytest -p no:cacheprovider likes/tests.py`, pytestDjango],
    ["RSpec", "rails", "/usr/bin/ruby likes_spec.rb", rspecRails],
  ),
] as const)(
  "under %s, the %s adapter races a request from uncommitted rows, and names those that need an overridden setting",
  ([, name, command, program], { skip }) => {
    skip(!program.isInstalled());
    const { status, stdout, stderr } = scan(name, command, "--format", "json");
    expect(status, stderr).toBe(1);
    expect(scanSchema.parse(JSON.parse(stdout)), stderr).toMatchObject({
      commandFailed: false,
      counts: { recorded: 3, raced: 1 },
      races: [{ requests: [{ route: "POST /like" }, { number: 1 }], verdict: "broken" }],
      leftOut: [
        { route: "POST /refuse", reason: expect.stringMatching(/^not reproduced: .*200.*403/) },
        { route: "GET /ignore", reason: expect.stringMatching(/albums? only in the test/) },
      ].map((request) => ({ ...request, mayHaveWritten: true })),
      notes: expect.arrayContaining([expect.stringContaining("1 of the tests' 3 writing")]),
    });
  },
);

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
