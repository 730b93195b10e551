import { accessSync, constants } from "node:fs";
import path from "node:path";
import { say } from "receipts/terminal.ts";
import { installPackages } from "./debian-packages.ts";

/** A browser that the tests drive: what its program may be called, and how to have one. */
type Kind = {
  readonly name: string;
  /** The variable of the environment that names the program. */
  readonly variable: string;
  readonly programs: readonly string[];
  /** Packages of Debian, the browser first. */
  readonly packages: readonly [browser: string, ...more: readonly string[]];
};

const chromium: Kind = {
  name: "Chromium",
  variable: "CHROME_PATH",
  // The shell is Chromium without the windows and menus that nobody sees here: pages take half its time.
  programs: [
    "chromium-headless-shell",
    "chromium",
    "chromium-browser",
    "google-chrome",
    "google-chrome-stable",
  ],
  packages: ["chromium-headless-shell", "fonts-noto-cjk"],
};

const firefox: Kind = {
  name: "Firefox",
  variable: "FIREFOX_PATH",
  programs: ["firefox-esr", "firefox"],
  packages: ["firefox-esr"],
};

/**
 * Returns the path of Chromium, from `CHROME_PATH` or the search path. Installs it on Debian and Ubuntu where
 * it is missing, and says so. Throws when there is none.
 */
export async function findOrInstallBrowser(): Promise<string> {
  const found = findOrInstall(chromium);
  if (found === undefined) {
    throw new Error("no Chromium: install one, or name it in CHROME_PATH, and run again");
  }
  return found;
}

/** Finds (`FIREFOX_PATH`) or installs Firefox. Without one it says that its tests are skipped. */
export function findOrInstallFirefox(): string | undefined {
  const found = findOrInstall(firefox);
  if (found === undefined) say("There is no Firefox: the pages are not tried in it.");
  return found;
}

function findOrInstall(kind: Kind): string | undefined {
  const found = findBrowser(kind);
  if (found !== undefined) return found;
  const { name, packages } = kind;
  say(`No ${name} found: installing Debian's \`${packages[0]}\` (the browser tests need one).`);
  installPackages(...packages);
  const installed = findBrowser(kind);
  if (installed !== undefined) say(`Installed ${installed}.`);
  return installed;
}

function findBrowser({ variable, programs }: Kind): string | undefined {
  const named = process.env[variable];
  const folders = (process.env["PATH"] ?? "").split(path.delimiter);
  const candidates = [
    ...(named === undefined ? [] : [named]),
    ...folders.flatMap((folder) => programs.map((program) => path.join(folder, program))),
  ];
  return candidates.find(isExecutable);
}

function isExecutable(file: string): boolean {
  try {
    accessSync(file, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
