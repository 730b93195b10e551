import { spawnSync } from "node:child_process";
import { scanSchema } from "@receipts/formats/solver/scan.ts";
import { expect, test } from "vitest";
import { inRoot } from "../../scripts/common/paths.ts";
import type { TestProgram } from "../../scripts/install/test-programs.ts";
import { canSandbox } from "../support/can-sandbox.ts";

/** A test runner's name, its adapter, the command that runs the suite, and the program that it needs. */
type Runner = readonly [string, keyof typeof applications, string, TestProgram];

export const python = "/usr/bin/python3";
export const manage = `${python} manage.py`;

export const applications = {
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

/** Defines a test that scans the suite of `applications/` under each runner. */
export function testMirrorScans(runners: readonly Runner[]): void {
  test.for(runners)(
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
}

/** Scans an application's suite with its adapter. */
export function scan(
  name: keyof typeof applications,
  command: string,
  ...flags: readonly string[]
) {
  const { setup, serve, env } = applications[name];
  const args = ["--setup", setup, "--serve", serve, "--scan", command, "--adapter", name];
  return race(name, [...args, ...flags], env);
}

/** Runs `yichus race` in an application's directory. */
export function race(
  name: keyof typeof applications,
  flags: readonly string[],
  env: NodeJS.ProcessEnv,
) {
  const args = canSandbox() ? flags : [...flags, "--no-sandbox"];
  return spawnSync(process.execPath, [inRoot("solver/yichus.mjs"), "race", ...args], {
    cwd: inRoot(`tests/clients/applications/${name}-suite`),
    env: { ...process.env, ...env },
    encoding: "utf8",
  });
}
