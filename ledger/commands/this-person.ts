import { existsSync } from "node:fs";
import { homedir } from "node:os";
import { isAbsolute, join } from "node:path";
import type { Person } from "./world.ts";

/** Returns the default folder, date and terminal of the user who runs this process. */
export function thisPerson(): Person {
  return {
    ownFolder: () => {
      const path = ownFolder(process.platform, process.env, homedir());
      return { path, hasLedger: existsSync(join(path, "PG_VERSION")) };
    },
    today: () => dayOf(new Date()),
    ask,
  };
}

type Environment = Readonly<Record<string, string | undefined>>;

/**
 * Returns the user's data folder for evenly: by the XDG Base Directory Specification, which ignores relative
 * paths, or by the conventions of macOS and Windows.
 */
export function ownFolder(system: string, environment: Environment, home: string): string {
  const { XDG_DATA_HOME: xdg = "", LOCALAPPDATA: local = join(home, "AppData", "Local") } =
    environment;
  if (isAbsolute(xdg)) return join(xdg, "evenly");
  if (system === "darwin") return join(home, "Library", "Application Support", "evenly");
  return system === "win32" ? join(local, "evenly") : join(home, ".local", "share", "evenly");
}

/** Returns the date in the local time zone. */
function dayOf(now: Date): string {
  const parts = [now.getFullYear(), now.getMonth() + 1, now.getDate()];
  return parts.map((part, at) => String(part).padStart(at === 0 ? 4 : 2, "0")).join("-");
}

/** Asks a question at the terminal. Ctrl-C and Ctrl-D mean "no". */
async function ask(question: string): Promise<string | undefined> {
  const { stdin, stderr } = process;
  if (!(stdin.isTTY && stderr.isTTY)) return undefined;
  const { createInterface } = await import("node:readline/promises");
  const lines = createInterface({ input: stdin, output: stderr });
  const left = new Promise<string>((resolve) => {
    lines.once("close", () => resolve("no"));
    lines.once("SIGINT", () => resolve("no"));
  });
  const answer = await Promise.race([lines.question(question), left]);
  lines.close();
  return answer;
}
