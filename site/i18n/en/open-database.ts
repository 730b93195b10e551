import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

const messages = {
  open: (size: string) => `Open PostgreSQL in this tab (${size})`,
  downloadSize: (size: string) =>
    `This downloads ${size}. On a phone, you may want to wait for Wi-Fi.`,
  savedSteps: (count: number) =>
    `This tab has ${count === 1 ? "one saved step" : `${count} saved steps`}, which will be replayed.`,
  progress: "Loading PostgreSQL",
  loading: "Loading PostgreSQL…",
  loaded: (received: string, total: string) => `${received} of ${total}`,
  starting: "Starting the database…",
  migrating: "Creating the tables…",
  stopped: "Stopped. Nothing is running in this tab.",
  stalled: (seconds: number) =>
    `The download stalled for ${seconds} seconds. Check your connection and try again; completed files are cached.`,
  startTimedOut: (seconds: number) =>
    `The database did not start within ${seconds} seconds. Close other tabs and try again, or use another device. The rest of the page works without it.`,
  // Shown if the database fails to open.
  broken: (message: string) =>
    `The database could not be opened: ${message}. Check your connection, and reload the page.`,
  unsupported: (message: string) =>
    `The database could not be opened: ${message}. This browser may be too old, or may have WebAssembly disabled.`,
};

export type OpenDatabaseMessages = typeof messages;

export const openDatabaseMessages = withFallback(messages, importTranslations("open-database"));
