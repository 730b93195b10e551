import { spawnSync } from "node:child_process";
import { existsSync, readdirSync } from "node:fs";
import { connect } from "node:net";
import path from "node:path";
import {
  type Environment,
  getUnavailableVerdict,
  UnavailableError,
} from "receipts/runs/requirements.ts";
import { expect, test } from "vitest";
import project from "../../package.json" with { type: "json" };
import { openRequirements } from "./requirements.ts";

function acceptsConnections(host: string): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(path.join(host, ".s.PGSQL.5432"));
    socket.once("connect", () => {
      socket.destroy();
      resolve(true);
    });
    socket.once("error", () => resolve(false));
  });
}

test("a run without requirements gets no environment variables", async () => {
  const { provide } = openRequirements();
  expect(await provide({ requires: [] }, async (environment) => environment)).toEqual({});
});

test("each run that requires postgres gets its own server, which stops when the run ends", async () => {
  const { provide, close } = openRequirements();
  const postgres = { requires: ["postgres" as const] };
  const hosts: string[] = [];
  const use = ({ PGHOST = "", PGUSER = "" }: Environment) => {
    hosts.push(PGHOST);
    expect(PGUSER).toBe("postgres");
    return acceptsConnections(PGHOST);
  };
  expect(await Promise.all([provide(postgres, use), provide(postgres, use)])).toEqual([true, true]);
  close();
  expect(new Set(hosts).size).toBe(2);
  for (const host of hosts) expect(await acceptsConnections(host)).toBe(false);
});

test("a run that requires postgres-programs gets initdb on PATH and no server", async () => {
  const { provide } = openRequirements();
  const environment = await provide({ requires: ["postgres-programs"] }, async (env) => env);
  expect(Object.keys(environment)).toEqual(["PATH"]);
  expect(readdirSync(environment["PATH"] ?? "")).toContain("initdb");
});

test("a run that requires an npm package loads it from a temporary copy that contains no unrelated package", async () => {
  const requires = [`npm:pg@${project.devDependencies.pg}`];
  const copy = await openRequirements().provide({ requires }, async (env) => {
    const script = 'typeof require("pg").Pool';
    const { stdout } = spawnSync(process.execPath, ["-p", script], { cwd: "/", env });
    expect(`${stdout}`).toBe("function\n");
    expect(readdirSync(env["NODE_PATH"] ?? "")).not.toContain("zod");
    return env["NODE_PATH"] ?? "";
  });
  expect(existsSync(copy)).toBe(false);
});

test.for(["npm:pg@1.0.0", "npm:not-installed@1.0.0", "npm:pg", "npm:../solver@0.1.0"])(
  "a run that requires %s is unavailable",
  async (name) => {
    const result = openRequirements().provide({ requires: [name] }, async () => "ran");
    await expect(result).rejects.toThrow(UnavailableError);
  },
);

test("without PostgreSQL a run that requires it is unavailable, or fails in a deploy", async () => {
  const { provide } = openRequirements(async () => []);
  await expect(provide({ requires: ["postgres"] }, async () => "ran")).rejects.toThrow(
    UnavailableError,
  );
  const programs = provide({ requires: ["postgres-programs"] }, async () => "ran");
  await expect(programs).rejects.toThrow(UnavailableError);
  expect(getUnavailableVerdict({})).toBe("unavailable");
  expect(getUnavailableVerdict({ RECEIPTS_DEPLOY: "0" })).toBe("unavailable");
  expect(getUnavailableVerdict({ RECEIPTS_DEPLOY: "1" })).toBe("fail");
});
