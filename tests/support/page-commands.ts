import { decodeEntities } from "../../site/build/entities.ts";

/** Returns the text of each block of commands that a page asks its reader to type, in the order shown. */
export function listCommandBlocks(html: string): readonly string[] {
  const blocks = html.match(/<pre class="(?:typed|receipts-command)".*?<\/pre>/gs) ?? [];
  return blocks.map((block) => decodeEntities(block.replaceAll(/<[^>]*>/g, "")));
}
