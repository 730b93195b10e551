import { rmSync } from "node:fs";
import { artifactsDirectory, inRoot } from "receipts/project.ts";
import {
  findReaders,
  findStaleRuns,
  readManifest,
  showAcceptedResults,
} from "receipts/runs/index.ts";
import { createServer } from "vite";
import { expect, onTestFinished, test } from "vitest";
import {
  acceptAll,
  added,
  newProject,
  printed,
  read,
  write,
} from "../../engine/runs/discovery/project.testing.ts";
import { readLastReport } from "../../engine/runs/report/artifacts.ts";
import { runtimeProvider } from "../programs/provider.ts";
import { createLivePages } from "./live-pages.ts";
import { openRunQueue } from "./run-queue.ts";

// tests/deploy/first-dev.nightly.test.ts follows the same steps with the whole site and its server.

const readVerdicts = () =>
  Object.fromEntries(readLastReport().map(({ id, verdict }) => [id, verdict]));
const readOutput = (id: string) => read(`${artifactsDirectory}/${id}/stdout.txt`);

test("accepted results are shown as not run, an edited run is executed first, and the background runs then continue", async () => {
  newProject({ "a.txt": "1\n", "b.txt": "2\n" });
  await added("demo/a", ["cat", "a.txt"]);
  await added("demo/b", ["cat", "b.txt"]);
  await acceptAll();
  rmSync(inRoot(artifactsDirectory), { recursive: true, force: true });

  const { manifest } = await readManifest();
  const deferred = await showAcceptedResults(await findStaleRuns(manifest, runtimeProvider));
  expect(readVerdicts()).toEqual({ "demo/a": "unavailable", "demo/b": "unavailable" });
  expect(readOutput("demo/b")).toBe("2\n");

  const verdictsAtReload: unknown[] = [];
  const queue = openRunQueue({
    ...createLivePages(),
    reload: () => void verdictsAtReload.push(readVerdicts()),
  });
  write("b.txt", "3\n");
  const edited = findReaders(new Set(["b.txt"]), manifest.runs);
  await printed(() => Promise.all([queue.runInBackground(deferred), queue.runNow(edited)]));
  expect(verdictsAtReload).toEqual([
    { "demo/a": "unavailable", "demo/b": "edited" },
    { "demo/a": "good", "demo/b": "edited" },
  ]);
  expect(readOutput("demo/b")).toBe("3\n");
});

test.for(["first", "changed"])(
  "a run whose %s result was accepted before the server starts is shown as reproduced",
  async (result) => {
    newProject({ "a.txt": "1\n" });
    await added("demo/a", ["cat", "a.txt"]);
    await acceptAll();
    if (result === "changed") {
      write("a.txt", "2\n");
      await acceptAll();
    }
    const { manifest } = await readManifest();
    const deferred = await showAcceptedResults(await findStaleRuns(manifest, runtimeProvider));
    const queue = openRunQueue({ ...createLivePages(), reload: () => undefined });
    await printed(() => queue.runInBackground(deferred));
    expect(readVerdicts()).toEqual({ "demo/a": "good" });
  },
);

test("a request waits for an edited run, instead of getting its outdated result", async () => {
  newProject({ "a.sh": "echo 1" });
  await added("a", ["sh", "a.sh"]);
  const pages = createLivePages();
  const server = await createServer({
    configFile: false,
    root: inRoot(),
    plugins: [pages.plugin],
    server: { host: "127.0.0.1", port: 0, watch: null },
  });
  onTestFinished(() => server.close());
  await server.listen();
  write("a.sh", "sleep 0.3; echo 2");
  const work = printed(() => openRunQueue(pages).runNow(new Set(["a"])));
  const response = await fetch(`${server.resolvedUrls?.local[0]}artifacts/a/stdout.txt`);
  await work;
  expect(await response.text()).toBe("2\n");
});
