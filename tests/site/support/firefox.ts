import { existsSync } from "node:fs";
import { type Browser, launch } from "puppeteer-core";

const executablePaths = [process.env["FIREFOX_PATH"], "/usr/bin/firefox-esr", "/usr/bin/firefox"];

const executablePath = executablePaths.find((path) => path !== undefined && existsSync(path));

/** Whether this machine has Firefox. `TEST_ALL=1 npm test` installs it where possible. */
export const hasFirefox = executablePath !== undefined;

/** Starts this machine's Firefox with its default policies and a temporary profile. */
export function openFirefox(): Promise<Browser> {
  if (executablePath === undefined) throw new Error("there is no Firefox");
  return launch({
    browser: "firefox",
    executablePath,
    // No test listens to network events, and reporting a request takes longer than serving it.
    networkEnabled: false,
    extraPrefsFirefox: {
      // Reduced motion brings a focused element into view at once, without smooth scrolling.
      "ui.prefersReducedMotion": 1,
      // A test ends before optimising PostgreSQL's WebAssembly would pay off, and needs no prelaunched process.
      "javascript.options.wasm_optimizingjit": false,
      "dom.ipc.processPrelaunch.enabled": false,
      "browser.newtab.preload": false,
      // Back loads a page again, and restores only its controls.
      "browser.sessionhistory.max_total_viewers": 0,
      // Frames per second.
      "layout.frame_rate": 15,
    },
  });
}
