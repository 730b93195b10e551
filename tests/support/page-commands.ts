import { decodeHTMLStrict } from "entities";

/** Returns the text of each block of commands that a page asks its reader to type, in the order shown. */
export function listCommandBlocks(html: string): readonly string[] {
  const blocks = html.match(/<pre class="(?:typed|receipts-command)".*?<\/pre>/gs) ?? [];
  return blocks.map((block) => decodeHTMLStrict(block.replaceAll(/<[^>]*>/g, "")));
}
