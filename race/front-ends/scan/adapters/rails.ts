import type { Adapter } from "../adapter.ts";
import { getAdapterFile } from "./adapter-file.ts";
import { openMirror } from "./mirror/open-mirror.ts";

export const railsAdapter: Adapter = {
  projectFile: "bin/rails",
  supportedTests: "Rails integration tests and request specs",
  advice:
    "--adapter rails needs integration tests or request specs that write; controller tests send no request. If the command sets RUBYOPT, include $RUBYOPT in the value.",
  open: (address, port) =>
    openMirror(address, port, {
      file: getAdapterFile("rails.rb"),
      loadedAs: "yichus_mirror.rb",
      pathVariable: "RUBYLIB",
      env: {
        RUBYOPT: `-ryichus_mirror ${process.env["RUBYOPT"] ?? ""}`,
        // A preloaded process would not have the adapter.
        DISABLE_SPRING: "1",
        // Only requests that are close to each other are paired.
        PARALLEL_WORKERS: "1",
      },
    }),
};
