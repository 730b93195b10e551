import { join } from "node:path";

const office = `'${process.execPath}' '${join(import.meta.dirname, "fixture/office.mjs")}'`;

/** Returns the commands of a scan that posts to the given paths of the sample office, with one cookie jar. */
export function createOfficeFlags(...paths: readonly string[]) {
  const urls = paths.map((path) => `$YICHUS_URL${path}`).join(" ");
  return {
    setup: `${office} migrate`,
    serve: `exec ${office}`,
    scan: `curl -sS -b '' -X POST ${urls}`,
  };
}
