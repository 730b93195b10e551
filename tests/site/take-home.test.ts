import { spawn, spawnSync } from "node:child_process";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import os from "node:os";
import path from "node:path";
import { text } from "node:stream/consumers";
import { gunzipSync } from "node:zlib";
import { decodeManifest } from "@receipts/formats/engine/manifest.ts";
import { archiveFile } from "@receipts/formats/site/take-home.ts";
import { unpackTar } from "modern-tar";
import { parse, walkSync } from "ultrahtml";
import { afterAll, beforeAll, expect, test } from "vitest";
import { publishCopy } from "../../engine/publishing/copy.testing.ts";
import { hasBubblewrap } from "../../engine/runs/starting/bubblewrap.ts";
import { acceptedExecution } from "../support/accepted-execution.ts";
import { namespaceError, pathWithBlockedBubblewrap } from "../support/blocked-bubblewrap.ts";
import { base, builtBytes, dist } from "../support/built-site.ts";
import { type SiteServer, serveSite } from "./support/static-server.ts";

const scratch = realpathSync(mkdtempSync(path.join(os.tmpdir(), "taken-home-")));
let server: SiteServer;
beforeAll(async () => {
  server = await serveSite(dist, base);
});
afterAll(async () => {
  await server.close();
  rmSync(scratch, { recursive: true, force: true });
});

/** The line as the page of a run shows it. */
function lineOf(id: string): string {
  return npxCommandOn(`en/runs/${id}`);
}

function npxCommandOn(page: string): string {
  const lines: string[] = [];
  walkSync(parse(builtBytes(`${page}/index.html`).toString()), (node) => {
    const [child] = node.children ?? [];
    if (node.name === "pre" && child?.value?.startsWith("npx --yes")) lines.push(child.value);
  });
  expect(lines).toHaveLength(1);
  return lines[0] ?? "";
}

/** Pastes a line into a shell that knows nothing of this repository, on a machine without a registry. */
async function paste(
  line: string,
  searchPath = process.env["PATH"] ?? "",
): Promise<{ readonly status: number | null; readonly said: string }> {
  const home = path.join(scratch, "home");
  mkdirSync(home, { recursive: true });
  // `npm test` may have installed PostgreSQL below node_modules.
  const folders = searchPath
    .split(path.delimiter)
    .filter((each) => !each.includes("node_modules") || existsSync(path.join(each, "initdb")));
  const child = spawn("sh", ["-c", line.replaceAll(/https:\/\/[^/]+/g, server.origin)], {
    cwd: home,
    env: {
      HOME: home,
      PATH: folders.join(path.delimiter),
      npm_config_registry: `${server.origin}/no-registry/`,
      // The default since npm 12.
      npm_config_allow_remote: "none",
      npm_config_update_notifier: "false",
    },
    stdio: ["ignore", "pipe", "inherit"],
  });
  const ended = new Promise<number | null>((resolve) => child.on("close", resolve));
  return { said: await text(child.stdout), status: await ended };
}

test.for(["admission/escrow", "ledger/verify-clean", "race/last-ticket", "race/shop/last-ticket"])(
  "the line on the page of %s says: same bytes",
  async (id) => {
    const { said, status } = await paste(lineOf(id));
    expect([said.trimEnd().split("\n").at(-1), status]).toEqual(["same bytes", 0]);
  },
);

test("without a working bubblewrap, the sample application's archive names its sandbox and gives the same bytes", async () => {
  const { said, status } = await paste(
    lineOf("race/shop/last-ticket"),
    pathWithBlockedBubblewrap(),
  );
  expect(said).toContain(`Sandbox: none (${namespaceError})`);
  expect([said.trimEnd().split("\n").at(-1), status]).toEqual(["same bytes", 0]);
});

test("the audit page's command reruns each combination of program and requirements", async () => {
  const { runs } = decodeManifest(builtBytes("deploy-manifest.json").toString());
  for (const page of ["en/audit", "ja/audit"]) {
    const html = builtBytes(`${page}/index.html`).toString();
    expect(html).toContain(`reran ${runs.length} of ${runs.length}`);
    expect(npxCommandOn(page)).toBe(npxCommandOn("en/audit"));
  }
  // The whole site would take as long as a build.
  const kinds = new Map(runs.map((run) => [`${run.command[0]} ${run.requires}`, run]));
  const copy = path.join(scratch, "sample");
  const sample = [...kinds.values()].map(
    async (run) => [run, await acceptedExecution(run)] as const,
  );
  await publishCopy(copy, await Promise.all(sample));
  const command = npxCommandOn("en/audit").replace(/site-audit \S+/, `site-audit '${copy}'`);
  const { said, status } = await paste(command);
  const skipped = hasBubblewrap("child processes") ? 0 : 1;
  expect(said.trimEnd().split("\n").at(-1), said).toBe(
    `reran ${kinds.size - skipped} of ${kinds.size}`,
  );
  expect(status, said).toBe(skipped === 0 ? 0 : 2);
});

test("what is not the same is told at its line", async () => {
  const home = path.join(scratch, "changed");
  const archive = gunzipSync(builtBytes(archiveFile({ id: "admission/escrow" })));
  for (const { header, data = Buffer.of() } of await unpackTar(archive)) {
    const file = path.join(home, header.name);
    mkdirSync(path.dirname(file), { recursive: true });
    const text = Buffer.from(data).toString();
    writeFileSync(
      file,
      header.name.includes("/expected/")
        ? text.replace("yichus.admission/1", "yichus.admission/2")
        : text,
    );
  }
  // Installed, as a shell would find it.
  mkdirSync(path.join(scratch, "bin"));
  symlinkSync(path.resolve("build/programs/yichus.mjs"), path.join(scratch, "bin", "yichus"));
  const { stdout, status } = spawnSync(
    process.execPath,
    [path.join(home, "package", "rerun.mjs")],
    {
      encoding: "utf8",
      // A rerun that differs leaves its output in the temporary directory.
      env: { PATH: path.join(scratch, "bin"), TMPDIR: scratch },
    },
  );
  expect(status).toBe(1);
  expect(stdout).toMatch(
    /^differs {5}admission\.json, line \d+\n {2}published .*admission\/2.*\n {2}here .*admission\/1/m,
  );
});
