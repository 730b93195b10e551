import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createTemporaryDirectory, killOnExit } from "@receipts/disk/cleanup-on-exit.ts";
import { inRoot } from "../common/paths.ts";
import { findFreePort } from "./free-port.ts";

/** Debian's packages are unpacked here, because installing them would start a system-wide server. */
export const unpackedNginx = inRoot("build", "debian", "nginx");

type Nginx = { readonly program: string; readonly mimeTypesFile: string };

/** Returns this machine's nginx and its list of media types, if there is one. */
export function findNginx(): Nginx | undefined {
  return [unpackedNginx, "/"]
    .map((prefix) => ({
      program: join(prefix, "usr/sbin/nginx"),
      mimeTypesFile: join(prefix, "etc/nginx/mime.types"),
    }))
    .find(
      ({ program, mimeTypesFile }) =>
        existsSync(mimeTypesFile) && spawnSync(program, ["-v"]).status === 0,
    );
}

/**
 * Serves a directory below `base` on localhost, using nginx with Debian's default settings. The 404 page is marked
 * `internal`, as the nginx manual recommends.
 */
export async function serveWithNginx(
  { program, mimeTypesFile }: Nginx,
  site: string,
  base: string,
): Promise<{ readonly origin: string; readonly stop: () => Promise<void> }> {
  const directory = createTemporaryDirectory(join(tmpdir(), "receipts-nginx-"));
  const port = await findFreePort();
  // This directory is the document root, and the site is linked into it at its base path.
  if (base !== "/") symlinkSync(site, join(directory, base.slice(1, -1)));
  const tempPathKinds = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"];
  const configFile = join(directory, "nginx.conf");
  writeFileSync(
    configFile,
    `daemon off; worker_processes 1; pid ${directory}/pid; error_log ${directory}/errors;
${process.getuid?.() === 0 ? "user root;" : ""}
events {}
http {
  include ${mimeTypesFile};
  default_type application/octet-stream;
  access_log off; gzip on;
  ${tempPathKinds.map((name) => `${name}_temp_path ${directory}/${name};`).join(" ")}
  server {
    listen 127.0.0.1:${port};
    root ${base === "/" ? site : directory};
    index index.html;
    error_page 404 ${base}404.html;
    location = ${base}404.html { internal; }
    location / { try_files $uri $uri/index.html =404; }
  }
}
`,
  );
  const args = ["-p", directory, "-e", join(directory, "errors"), "-c", configFile];
  const server = spawn(program, args, { stdio: "ignore" });
  killOnExit(server, "QUIT");
  const exited = once(server, "exit");
  const origin = `http://127.0.0.1:${port}`;
  while (server.exitCode === null && !(await isResponding(origin))) await pause();
  if (server.exitCode !== null) throw new Error(`nginx exited with code ${server.exitCode}`);
  return {
    origin,
    stop: async () => {
      server.kill("SIGTERM");
      await exited;
      rmSync(directory, { recursive: true, force: true });
    },
  };
}

const isResponding = (origin: string) =>
  fetch(origin).then(
    () => true,
    () => false,
  );

const pause = () => new Promise((resolve) => setTimeout(resolve, 20));
