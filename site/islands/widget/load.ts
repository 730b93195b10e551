/** Returns a function that calls `load` once and caches the result. If loading fails, the next call tries again. */
export function lazy<Loaded>(load: () => Promise<Loaded>): () => Promise<Loaded> {
  let loading: Promise<Loaded> | undefined;
  return () => {
    loading ??= load().catch((error: unknown) => {
      loading = undefined;
      throw error;
    });
    return loading;
  };
}

/**
 * Starts loading when the reader points at the widget or focuses it. Errors are ignored here, and reported when the
 * widget is first used.
 */
export function preload(host: HTMLElement, load: () => Promise<unknown>): void {
  for (const type of ["pointerenter", "focusin"]) {
    host.addEventListener(type, () => void load().catch(() => undefined), { once: true });
  }
}

export async function fetchText(url: string, options?: RequestInit): Promise<string> {
  return new TextDecoder().decode(await fetchBytes(url, options));
}

/** Fetches a file. Rejects with its URL and the status if the server responds with an error. */
export async function fetchBytes(
  url: string,
  options?: RequestInit,
): Promise<Uint8Array<ArrayBuffer>> {
  const response = await fetch(url, options);
  if (!response.ok) throw new Error(`${url}: ${response.status}`);
  return new Uint8Array(await response.arrayBuffer());
}
