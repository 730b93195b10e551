/** The parts of Vite's development server that reloads pass through. */
type Server = {
  readonly ws: { send(...message: unknown[]): void };
  readonly httpServer: { once(event: "request", listener: () => void): unknown } | null;
};

/**
 * Drops the reloads that are sent before the first request, as when Astro first writes its list of MDX entries. Vite
 * would keep one for the first page, which is already current, and which would lose what the author has typed in it.
 */
export function dropStartupReloads({ ws, httpServer }: Server): void {
  if (httpServer === null) return;
  let hasRequest = false;
  httpServer.once("request", () => {
    hasRequest = true;
  });
  const send = ws.send.bind(ws);
  ws.send = (...message) => {
    if (hasRequest || Object(message[0]).type !== "full-reload") send(...message);
  };
}
