import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { killOnExit } from "@receipts/disk/cleanup-on-exit.ts";
import { vi } from "vitest";
import { findFreePort } from "../../../scripts/servers/free-port.ts";

const driverPath = "/usr/bin/WebKitWebDriver";
/** The same timeout as in Chromium, which a busy machine may need in full. */
const timeoutMs = 120_000;

/** Whether this machine has Debian's WebKitGTK. `TEST_ALL=1 npm test` installs it where possible. */
export const hasWebKit = [driverPath, "/usr/bin/xvfb-run"].every(existsSync);

/** WebDriver's codes for keys. */
export const keys = { enter: "\uE007", arrowRight: "\uE014" };

/** A window of WebKitGTK. A function that takes a selector first waits for a matching element. */
export type WebKitWindow = {
  /** Opens a page, and waits until its scripts have run. */
  readonly open: (url: string) => Promise<void>;
  readonly find: (selector: string) => Promise<unknown>;
  /** Presses a key, by default Enter, because a click can miss while the page is still being laid out. */
  readonly press: (selector: string, key?: string) => Promise<unknown>;
  /** Returns the value of an expression, in which `it` is the element. */
  readonly evaluate: (selector: string, expression: string) => Promise<unknown>;
  readonly close: () => Promise<void>;
};

/** Starts WebKitGTK on a virtual display. Playwright and Puppeteer cannot drive it, so this speaks WebDriver. */
export async function openWebKit(): Promise<WebKitWindow> {
  const port = await findFreePort();
  const args = ["--auto-servernum", driverPath, `--port=${port}`];
  const driver = spawn("xvfb-run", args, { detached: true, stdio: "ignore" });
  killOnExit(driver, "TERM", { withGroup: true });
  const origin = `http://127.0.0.1:${port}`;
  await vi.waitFor(() => fetch(`${origin}/status`), timeoutMs);
  const capabilities = { alwaysMatch: { timeouts: { implicit: timeoutMs } } };
  const { sessionId } = await post(`${origin}/session`, { capabilities });
  const session = `${origin}/session/${sessionId}`;
  const find = (value: string) => post(`${session}/element`, { using: "css selector", value });
  return {
    async open(url) {
      await post(`${session}/url`, { url });
      // The driver can respond before the module scripts have run, and a key that is pressed then reaches no listener.
      const request = { script: 'return document.readyState === "complete";', args: [] };
      await vi.waitUntil(() => post(`${session}/execute/sync`, request), timeoutMs);
    },
    find,
    press: async (selector, text = keys.enter) =>
      post(`${session}/element/${Object.values(await find(selector))[0]}/value`, { text }),
    evaluate: async (selector, expression) =>
      post(`${session}/execute/sync`, {
        script: `const [it] = arguments; return (${expression});`,
        args: [await find(selector)],
      }),
    async close() {
      await fetch(session, { method: "DELETE" });
      if (driver.pid !== undefined && process.kill(-driver.pid)) await once(driver, "exit");
    },
  };
}

async function post(url: string, body: object) {
  const response = await fetch(url, { method: "POST", body: JSON.stringify(body) });
  const { value } = await response.json();
  if (!response.ok) throw new Error(`${JSON.stringify(body)}: ${value.error} ${value.message}`);
  return value;
}
