import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { endAfterUs, removeAfterUs } from "@receipts/disk/cleanup-on-exit.ts";
import { inRoot } from "../paths.ts";

/** Debian's packages are unpacked here: installed, they would start a server for the whole machine. */
export const unpackedNginx = inRoot("build", "debian", "nginx");

type Nginx = { readonly program: string; readonly types: string };

/** Returns this machine's nginx and its list of media types, if there is one. */
export function findNginx(): Nginx | undefined {
  return [unpackedNginx, "/"]
    .map((top) => ({
      program: join(top, "usr/sbin/nginx"),
      types: join(top, "etc/nginx/mime.types"),
    }))
    .find(({ program, types }) => existsSync(types) && spawnSync(program, ["-v"]).status === 0);
}

/**
 * Serves a folder below `base` as nginx does with Debian's own settings, on this machine alone. The page
 * for what is not there is kept to itself, as its manual shows it.
 */
export async function serveWithNginx(
  { program, types }: Nginx,
  site: string,
  base: string,
): Promise<{ readonly origin: string; readonly stop: () => Promise<void> }> {
  const folder = mkdtempSync(join(tmpdir(), "receipts-nginx-"));
  removeAfterUs(folder);
  const port = await freePort();
  // Its root is this folder, in which the site lies at its base.
  if (base !== "/") symlinkSync(site, join(folder, base.slice(1, -1)));
  const own = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"];
  const settings = join(folder, "nginx.conf");
  writeFileSync(
    settings,
    `daemon off; worker_processes 1; pid ${folder}/pid; error_log ${folder}/errors;
${process.getuid?.() === 0 ? "user root;" : ""}
events {}
http {
  include ${types};
  default_type application/octet-stream;
  access_log off; gzip on;
  ${own.map((name) => `${name}_temp_path ${folder}/${name};`).join(" ")}
  server {
    listen 127.0.0.1:${port};
    root ${base === "/" ? site : folder};
    index index.html;
    error_page 404 ${base}404.html;
    location = ${base}404.html { internal; }
    location / { try_files $uri $uri/index.html =404; }
  }
}
`,
  );
  const args = ["-p", folder, "-e", join(folder, "errors"), "-c", settings];
  const server = spawn(program, args, { stdio: "ignore" });
  endAfterUs(server, "QUIT");
  const ended = once(server, "exit");
  const origin = `http://127.0.0.1:${port}`;
  while (server.exitCode === null && !(await answers(origin))) await pause();
  if (server.exitCode !== null) throw new Error(`nginx exited with code ${server.exitCode}`);
  return {
    origin,
    stop: async () => {
      server.kill("SIGTERM");
      await ended;
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

/** Returns a port that was free a moment ago: nginx cannot choose one itself. */
async function freePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const address = server.address();
  server.close();
  await once(server, "close");
  if (address === null || typeof address === "string") throw new Error("no port is free");
  return address.port;
}

const answers = (origin: string) =>
  fetch(origin).then(
    () => true,
    () => false,
  );

const pause = () => new Promise((resolve) => setTimeout(resolve, 20));
