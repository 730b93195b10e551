import { gzipSync } from "fflate";
import { packTar } from "modern-tar";
import { cached, readSources } from "../common/cache.ts";

const packerSources = readSources("package-lock.json", "scripts/pack/archive.ts");

/** The fixed modification time of every entry. It is after 1980, because some archive tools reject earlier dates. */
const mtime = new Date("1985-10-26T08:15:00Z");

/**
 * Packs files as an npm package. The same files give the same bytes on every machine: order, times and owners
 * are fixed, and Node's own compression is avoided because it depends on the processor.
 */
export async function createArchive(files: ReadonlyMap<string, Uint8Array>): Promise<Buffer> {
  const tar = await packTar(
    [...files.keys()].sort().map((name) => {
      const body = files.get(name) ?? new Uint8Array();
      const mode = name.endsWith(".mjs") ? 0o755 : 0o644;
      const header = { name: `package/${name}`, size: body.length, mode, mtime, uid: 0, gid: 0 };
      return { header, body };
    }),
  );
  return cached([...packerSources, tar], () => gzipSync(tar, { level: 6, mtime }));
}
