import { spawnSync } from "node:child_process";
import { once } from "node:events";
import fs from "node:fs";
import { createServer, type RequestListener, type ServerResponse } from "node:http";
import { brotliCompressSync, gzipSync } from "node:zlib";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { sha256 } from "../bytes.ts";
import { runReceipts } from "../command-line.testing.ts";
import { publishInto, type Rerun, refresh } from "../index.ts";
import { inRoot } from "../project.ts";
import {
  acceptAll,
  added,
  newProject,
  read,
  shareProject,
  write,
} from "../runs/discovery/project.testing.ts";
import { waitForExecution } from "./live.ts";
import { openWithShortPauses } from "./pauses.testing.ts";
import { addressPlace, audit, folderPlace } from "./standalone/index.ts";

let rerun: Rerun;
const prepare = shareProject(async () => {
  newProject({});
  await added("a/b", "echo 42");
  await acceptAll();
  rerun = await refresh({});
});

async function publish(
  files: Readonly<Record<string, string | Buffer>>,
  options: { path?: string } = {},
) {
  await prepare();
  write(`site/index.html`, "<p>Home");
  for (const [name, content] of Object.entries(files)) {
    write(`site/${name}`, "");
    fs.writeFileSync(inRoot("site", name), content);
  }
  await publishInto("site", rerun, { startedOn: new Date(), ...options });
}

async function listen(listener: RequestListener): Promise<string> {
  const server = createServer(listener);
  onTestFinished(() => void server.close().closeAllConnections());
  await once(server.listen(0, "127.0.0.1"), "listening");
  return `http://127.0.0.1:${Object(server.address()).port}/`;
}

function send(response: ServerResponse, path: string, encode = (bytes: Buffer) => bytes): void {
  fs.readFile(inRoot(`site${path === "/" ? "/index.html" : path}`), (error, bytes) =>
    error ? response.writeHead(404).end(encode(Buffer.of())) : response.end(encode(bytes)),
  );
}

const files = {
  "logo@2x.png": "a",
  "a+b, c&d=e;f:g$.txt": "b",
  "100% #1?.txt": "c",
  "日本語.txt": "d",
  "trips.csv.gz": gzipSync("n\n1\n"),
  "trips.csv.br": brotliCompressSync("n\n1\n"),
};

/** Returns a host that fails the first request for one file. */
function failOnce(fail: (response: ServerResponse) => unknown): () => RequestListener {
  return () => {
    let hasFailed = false;
    return ({ url = "" }, response) => {
      if (hasFailed || !url.includes("logo")) return send(response, decodeURIComponent(url));
      hasFailed = true;
      return void fail(response);
    };
  };
}

const hosts: Readonly<Record<string, () => RequestListener>> = {
  "does not decode reserved characters":
    () =>
    ({ url = "" }, response) =>
      send(response, url.includes("%23") ? decodeURIComponent(url) : decodeURI(url)),
  "reads a plus sign as a space":
    () =>
    ({ url = "" }, response) =>
      send(response, decodeURIComponent(url.replaceAll("+", " "))),
  "wants a slash after every name without an extension":
    () =>
    ({ url = "" }, response) =>
      send(
        response,
        /\.|\/$/.test(url) ? decodeURIComponent(url).replace(/(?<=.)\/$/, "") : "/none",
      ),
  "sends compressed files with their Content-Encoding":
    () =>
    ({ url = "" }, response) => {
      if (/\.(?:gz|br)$/.test(url))
        response.setHeader("content-encoding", url.endsWith("gz") ? "gzip" : "br");
      send(response, decodeURIComponent(url));
    },
  "compresses every response":
    () =>
    ({ url = "" }, response) =>
      send(response.setHeader("content-encoding", "gzip"), decodeURIComponent(url), gzipSync),
  "answers once with HTTP 503": failOnce((response) => response.writeHead(503).end()),
  "answers once with HTTP 429": failOnce((response) =>
    response.writeHead(429, { "retry-after": "0" }).end(),
  ),
  "drops a connection in a download": failOnce((response) =>
    response.writeHead(200, { "content-length": 9 }).write("a", () => response.destroy()),
  ),
};

test.for(Object.entries(hosts))(
  "on a host that %s, an intact site passes and a changed file fails",
  async ([, createHost]) => {
    await publish(files);
    const copy = addressPlace(await listen(createHost()));
    expect(await audit(copy)).toMatchObject({ status: 0, problems: [] });
    fs.writeFileSync(inRoot("site/trips.csv.gz"), gzipSync("n\n2\n"));
    expect((await audit(copy)).problems).toMatchObject([{ kind: "changed", name: "trips.csv.gz" }]);
  },
);

test.for([
  [50, "abc"],
  [61, "the host sent nothing for 60 s"],
] as const)("a download with pauses of %i s gives %j", async ([seconds, outcome]) => {
  const { promise, resolve } = Promise.withResolvers<ServerResponse>();
  const copy = addressPlace(await listen((_, response) => resolve(response)));
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  const result = copy.read("a.txt").then(
    (bytes) => new TextDecoder().decode(bytes),
    ({ message }) => message,
  );
  const response = await promise;
  for (const letter of "abc") {
    await new Promise((written) => response.write(letter, written));
    // The client reads from its socket in the following turns of the event loop.
    for (let turn = 0; turn < 100; turn += 1) await new Promise(setImmediate);
    vi.advanceTimersByTime(seconds * 1000);
    if (seconds > 60) break;
  }
  response.end();
  expect(await result).toBe(outcome);
});

describe.for([{}, { path: "receipts" }])("a site published with %j", (options) => {
  const excluded = {
    ".assetsignore": "wrangler.json\n*.map\n!kept.map\n",
    "wrangler.json": "{}",
    "a/b.map": "",
    "kept.map": "",
  };

  test("may lack the files that .assetsignore excludes, and no others", async () => {
    await publish(excluded, options);
    for (const [name, text] of Object.entries({ ...excluded, "index.html": "<p>Home" }))
      write(`rebuilt/${name}`, text);
    await publishInto("rebuilt", rerun, { startedOn: new Date(0), ...options });
    for (const name of [".assetsignore", "wrangler.json", "a/b.map"])
      fs.rmSync(inRoot("site", name));
    const url = await listen(({ url = "" }, response) => send(response, url));
    expect(await runReceipts(".", ["audit", url, "--against", "rebuilt"])).toMatchObject({
      status: 0,
      output: expect.stringContaining("wrangler.json: this file is absent"),
    });
    fs.rmSync(inRoot("site/kept.map"));
    expect((await audit(addressPlace(url))).problems).toMatchObject([{ kind: "missing" }]);
  });
});

test("after --save of a site with its copy in receipts/, SHA256SUMS works in both directories", async () => {
  await publish({}, { path: "receipts" });
  const run = (cwd: string, program: string, ...args: string[]) =>
    spawnSync(program, args, { cwd: inRoot(cwd) }).status;
  expect(
    run(".", process.execPath, "site/receipts/audit.mjs", "site/receipts", "--save", "saved"),
  ).toBe(0);
  for (const directory of ["saved", "saved/receipts"]) {
    expect(run(directory, "sha256sum", "--check", "SHA256SUMS"), directory).toBe(0);
    expect((await audit(await folderPlace(inRoot(directory)))).problems).toEqual([]);
  }
  write("saved/SHA256SUMS", read("saved/SHA256SUMS").replace(/.*\n/, ""));
  expect((await audit(await folderPlace(inRoot("saved")))).problems).toMatchObject([
    { kind: "extra", name: "/SHA256SUMS" },
  ]);
});

test.for([
  ["redirects to a sign-in form", "/login"],
  ["answers every address with a page", undefined],
] as const)("a host that %s is reported once, and no file is called changed", async ([, form]) => {
  const url = await listen((request, response) => {
    if (form && request.url !== form) response.writeHead(302, { location: form }).end();
    else response.end("\ufeff\n<!doctype html><title>Sign in</title>");
  });
  expect(await audit(addressPlace(url))).toMatchObject({
    status: 1,
    problems: [{ kind: "web page", name: "deploy-manifest.json" }],
  });
});

test.for([
  [{}, ["/execution.json"]],
  [{ path: "receipts" }, ["/execution.json", "/receipts-site.json", "/receipts/execution.json"]],
] as const)(
  "waiting for a site published with %j requests only %j, until the digest matches",
  async ([options, paths]) => {
    await publish({}, options);
    const file = `site${paths.at(-1)}`;
    const deployed = read(file);
    write(file, `${deployed}\n`);
    const requests: string[] = [];
    const url = await listen((request, response) => {
      requests.push(String(request.url).replace(/\?live=\d+$/, ""));
      send(response, String(requests.at(-1)));
    });
    const log = () => write(file, deployed);
    await waitForExecution(url, sha256(Buffer.from(deployed)), { minutes: 5, log, every: 0.01 });
    expect(requests).toEqual([...paths, ...paths]);
  },
);

describe("after HTTP 429", () => {
  const sum = (pauses: readonly number[]) => pauses.reduce((total, each) => total + each, 0);

  test.for([1, 5])("an audit passes on a host that allows %i requests a minute", async (quota) => {
    await publish(quota === 1 ? {} : files);
    const used = new Map<number, number>();
    const url = await listen((request, response) => {
      const minute = Math.floor(sum(pauses) / 60);
      used.set(minute, (used.get(minute) ?? 0) + 1);
      if (Number(used.get(minute)) > quota) return void response.writeHead(429).end();
      const file = inRoot(
        `site${decodeURIComponent(String(request.url)).replace(/\/$/, "/index.html")}`,
      );
      if (fs.existsSync(file)) response.end(fs.readFileSync(file));
      else response.writeHead(404).end();
    });
    const { copy, pauses } = openWithShortPauses(url);
    expect(await audit(copy)).toMatchObject({ status: 0, problems: [] });
    expect(used.size).toBeGreaterThan(2);
  });

  test.for([
    [{}, [1, 2, 4, 8, 16, 32, 60]],
    [{ "retry-after": "0" }, [1, 2, 4, 8, 16, 32, 60]],
    [{ "retry-after": "3600" }, [60, 60]],
  ] as const)(
    "a host that always refuses with %j gets the pauses %j, and the audit is incomplete",
    async ([headers, expected]) => {
      const url = await listen((_, response) => response.writeHead(429, headers).end());
      const { copy, pauses } = openWithShortPauses(url);
      expect((await audit(copy)).status).toBe(2);
      expect(pauses).toEqual(expected);
    },
  );

  test("a request for another file waits too, also in the directory above", async () => {
    const requests: string[] = [];
    const url = await listen((request, response) => {
      requests.push(String(request.url));
      response.writeHead(requests.length === 1 ? 429 : 200).end();
    });
    const end = Promise.withResolvers<void>();
    const { copy, pauses } = openWithShortPauses(`${url}receipts/`, () => end.promise);
    const first = copy.read("a.txt");
    await expect.poll(() => pauses).toEqual([1]);
    const second = copy.openAbove?.("receipts")?.read("b.txt");
    await fetch(`${url}unrelated`);
    await fetch(`${url}unrelated`);
    expect(requests).not.toContain("/b.txt");
    end.resolve();
    await Promise.all([first, second]);
    expect(requests).toContain("/b.txt");
  });

  test("the second request for a compressed file backs off too", async () => {
    let requests = 0;
    const url = await listen((_, response) => {
      requests += 1;
      response
        .writeHead(requests === 2 ? 429 : 200, { "content-encoding": "gzip" })
        .end(files["trips.csv.gz"]);
    });
    const { copy, pauses } = openWithShortPauses(url);
    expect(await copy.read("a.gz")).toEqual(new Uint8Array(files["trips.csv.gz"]));
    expect(pauses).toEqual([1]);
  });

  test("an audit says that it is waiting, and can be stopped meanwhile", async () => {
    const url = await listen((_, response) =>
      response.writeHead(429, { "retry-after": "45" }).end(),
    );
    const stderr = vi.spyOn(process.stderr, "write").mockReturnValue(true);
    vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
    onTestFinished(() => void vi.useRealTimers().restoreAllMocks());
    const controller = new AbortController();
    stderr.mockImplementation(() => Boolean(setImmediate(() => controller.abort())));
    await expect(addressPlace(url, controller.signal).read("a.txt")).rejects.toThrow("aborted");
    expect(stderr).toHaveBeenCalledWith("The host limits requests (HTTP 429). Waiting 45 s\n");
  });
});
