import { existsSync } from "node:fs";
import { type Browser, launch } from "puppeteer-core";

const places = [process.env["FIREFOX_PATH"], "/usr/bin/firefox-esr", "/usr/bin/firefox"];

const executablePath = places.find((path) => path !== undefined && existsSync(path));

/** Whether this machine has a Firefox. `npm test` has installed one where that can be done. */
export const hasFirefox = executablePath !== undefined;

/** Starts the Firefox of this machine with its policies as shipped, in a profile of its own that is thrown away. */
export function openFirefox(): Promise<Browser> {
  if (executablePath === undefined) throw new Error("there is no Firefox");
  return launch({
    browser: "firefox",
    executablePath,
    // No test listens to requests, and reporting one takes longer than answering it.
    networkEnabled: false,
    extraPrefsFirefox: {
      // What takes the focus is in sight at once, and not after a while of scrolling.
      "ui.prefersReducedMotion": 1,
      // A test ends before optimising PostgreSQL has paid off, and needs no process that is started in advance.
      "javascript.options.wasm_optimizingjit": false,
      "dom.ipc.processPrelaunch.enabled": false,
      "browser.newtab.preload": false,
      // Frames a second.
      "layout.frame_rate": 15,
    },
  });
}
