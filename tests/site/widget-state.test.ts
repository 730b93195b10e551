import { launch } from "puppeteer-core";
import { requireChromium } from "../../scripts/install/browser.ts";
import { chromiumArgs } from "./support/browser.ts";
import { testWidgetState } from "./widget-state.conformance.ts";

// Puppeteer, unlike Playwright, also drives a stock Firefox, in which `firefox.nightly.test.ts` runs the same tests.
testWidgetState(() =>
  launch({
    executablePath: requireChromium(),
    args: [...chromiumArgs, "--disable-features=BackForwardCache"],
  }),
);
