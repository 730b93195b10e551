import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, vi } from "vitest";
import { runsMaxDefault } from "../../common/limits.ts";
import { type RaceServer, startServer } from "../../database/start-server.ts";
import { runRaceCommand } from "../../race-task.ts";
import { noSandboxVariable } from "../applications/sandbox.ts";
import type { RaceCommandOptions } from "../command-options.ts";
import { runFixture } from "./scan.testing.ts";

type ClubProject = { readonly root: string; readonly project: string; readonly server: RaceServer };

export const scanFlags = {
  setup: "sh club migrate",
  serve: "sh club serve",
  scan: "sh club visit",
};

/** A setup that leaves the migrations to another command. */
export const tablelessSetup = "psql -c '' && echo KEY=abc >> $YICHUS_VALUES";

/** The file that a scan with `--save races/found` writes, relative to the directory above the project. */
export const finding = "project/races/found/post-clubs-id-join-twice.json";

const tables = `create table clubs (id uuid primary key)
create table members (club uuid, token text, url text, since timestamptz default now())\n`;

/** Starts a server and creates a project with the sample club, for the tests of a file. */
export async function createClubProject() {
  const server = await startServer();
  const root = mkdtempSync(join(tmpdir(), "keep-findings-"));
  afterAll(async () => {
    await server.stop();
    rmSync(root, { recursive: true });
  });
  const project = join(root, "project");
  mkdirSync(project);
  writeFileSync(join(project, "club"), `exec ${runFixture("club.mjs")} "$@"`);
  return { root, project, run: run.bind(undefined, { root, project, server }) };
}

/** Runs a scan in the project, or races a file from the directory above it. */
async function run(
  { root, project, server }: ClubProject,
  path: string | undefined,
  flags: Partial<RaceCommandOptions>,
  migration = "",
) {
  writeFileSync(join(project, "migrations.sql"), `${tables}${migration}`);
  const originalDirectory = process.cwd();
  const printed = { out: "", error: "" };
  const defaults = { call: [], header: [], rule: [], restart: false, noSandbox: false };
  vi.stubEnv(noSandboxVariable, "1");
  process.chdir(path === undefined ? project : root);
  try {
    const status = await runRaceCommand(
      path,
      { ...defaults, levels: undefined, runs: runsMaxDefault, format: "text", ...flags },
      {
        read: (file) => ({ ok: true, value: readFileSync(file) }),
        write: (files) => {
          for (const file of files)
            if (file.path !== undefined) writeFileSync(file.path, file.text);
        },
        out: (text) => {
          printed.out += text;
        },
        error: (text) => {
          printed.error += text;
        },
        progress: () => undefined,
        width: 100,
        withServer: (work) => work(server.directory),
        watchMs: 20,
      },
    );
    return { status, ...printed };
  } finally {
    process.chdir(originalDirectory);
    vi.unstubAllEnvs();
  }
}
