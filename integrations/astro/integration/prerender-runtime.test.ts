import { resolveConfig } from "vite";
import { expect, test } from "vitest";
import { requireNodePrerendering } from "./prerender-runtime.ts";

/** Resolves a build in which Cloudflare's adapter has given these environments to workerd. */
function resolveBuild(inWorkerd: readonly string[]) {
  const workerd = { resolve: { conditions: ["workerd", "worker", "module", "browser"] } };
  const environments = {
    prerender: {},
    ...Object.fromEntries(inWorkerd.map((name) => [name, workerd])),
  };
  return resolveConfig(
    { configFile: false, environments, plugins: [requireNodePrerendering()] },
    "build",
  );
}

test("a build that prerenders in workerd fails, and names the adapter's option", async () => {
  await expect(resolveBuild(["ssr", "prerender"])).rejects.toThrow('prerenderEnvironment: "node"');
});

test("a build that uses workerd only for on-demand pages passes", async () => {
  await expect(resolveBuild(["ssr"])).resolves.toMatchObject({ command: "build" });
});
