/** Deflates a text and encodes it as base64url. */
export async function compressText(text: string): Promise<string> {
  const stream = new Blob([text]).stream().pipeThrough(new CompressionStream("deflate-raw"));
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
  const binary = [...bytes].map((byte) => String.fromCharCode(byte)).join("");
  return btoa(binary).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

/** Reverses `compressText`. Returns undefined if the input is malformed or expands beyond `lengthMax` code units. */
export async function decompressText(
  compressed: string,
  lengthMax: number,
): Promise<string | undefined> {
  if (!/^[\w-]*$/.test(compressed)) return undefined;
  try {
    const binary = atob(compressed.replaceAll("-", "+").replaceAll("_", "/"));
    const bytes = Uint8Array.from(binary, (character) => character.charCodeAt(0));
    const inflated = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate-raw"));
    const decoder = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });
    let text = "";
    // Read in chunks: a few bytes can expand to more than fits in memory.
    const reader = inflated.getReader();
    for (;;) {
      const { done, value } = await reader.read();
      text += decoder.decode(value, { stream: !done });
      if (text.length > lengthMax) {
        await reader.cancel();
        return undefined;
      }
      if (done) return text;
    }
  } catch {
    return undefined;
  }
}
