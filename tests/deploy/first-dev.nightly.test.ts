import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { findFreePort } from "../../scripts/servers/free-port.ts";
import { copyRepository, getInheritedEnv } from "../support/repository-copy.ts";

test('the first npm run dev serves the accepted results marked as "not run", and executes an edited run before the others', async () => {
  const copy = copyRepository("first-dev");
  const resolveInCopy = (name: string) => path.join(copy.directory, name);
  // These are links to the caches of this checkout.
  for (const name of [".astro", ".vite"])
    rmSync(resolveInCopy(`node_modules/${name}`), { force: true });
  const port = await findFreePort();
  const server = spawn(process.execPath, ["scripts/dev.ts", "--port", String(port)], {
    cwd: copy.directory,
    env: getInheritedEnv(),
  });
  const closed = once(server, "close");
  onTestFinished(async () => {
    server.kill();
    await closed;
    copy.remove();
  });
  let output = "";
  for (const stream of [server.stdout, server.stderr]) {
    stream.on("data", (chunk) => {
      output += chunk;
    });
  }
  const fetchPage = async (page: string) =>
    (await fetch(`http://127.0.0.1:${port}/en/${page}`)).text();
  const readVerdicts = (): ReadonlyMap<string, string> => {
    const { runs } = JSON.parse(readFileSync(resolveInCopy("artifacts/rerun.json"), "utf8"));
    return new Map(runs.map(({ id, verdict }: Record<string, string>) => [id, verdict]));
  };
  /** Lists the runs that the cache records as executed. */
  const listExecuted = () => {
    const cache = resolveInCopy("artifacts/reuse.json");
    return existsSync(cache) ? Object.keys(JSON.parse(readFileSync(cache, "utf8")).runs) : [];
  };

  await expect.poll(() => output).toContain("Serving the site");
  expect(output.slice(0, output.indexOf("Serving"))).not.toContain("Executing");
  const [, reproduced] =
    /(\d+) reproduced, \d+ recorded, \d+ not run/.exec(await fetchPage("")) ?? [];
  expect(Number(reproduced)).toBeLessThanOrEqual(listExecuted().length);

  // Each result is saved when its run ends, and the runs that are still waiting stay "not run".
  await expect.poll(() => [...readVerdicts().values()]).toContain("good");
  const batch = resolveInCopy("content/demos/admission/batch-sample.json");
  writeFileSync(batch, `${readFileSync(batch, "utf8")}\n`);
  await expect.poll(() => readVerdicts().get("admission/escrow")).toBe("edited");
  const waiting = [...readVerdicts()].filter(([, verdict]) => verdict === "unavailable");
  const [lastId] = waiting.at(-1) ?? [];
  expect(listExecuted()).not.toContain(lastId);
  expect(await fetchPage(`runs/${lastId}/`)).toContain("This run was not executed");

  // The background runs continue after the edit.
  const countGood = () =>
    [...readVerdicts().values()].filter((verdict) => verdict === "good").length;
  const before = countGood();
  await expect.poll(countGood).toBeGreaterThan(before);
});
