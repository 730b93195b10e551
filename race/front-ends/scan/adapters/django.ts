import type { Adapter } from "../adapter.ts";
import { getAdapterFile } from "./adapter-file.ts";
import { openForcedLogin } from "./forced-login.ts";
import { openMirror } from "./mirror/open-mirror.ts";

export const djangoAdapter: Adapter = {
  projectFile: "manage.py",
  supportedTests: "tests that use Django's test client",
  advice:
    "--adapter django needs tests that write through Django's test client. If the command sets PYTHONPATH, include $PYTHONPATH in the value.",
  open: async (address, port) => {
    const { getServerEnv, addSecret } = await openForcedLogin(address.host);
    const mirror = await openMirror(address, port, {
      file: getAdapterFile("django.py"),
      loadedAs: "sitecustomize.py",
      pathVariable: "PYTHONPATH",
      adaptHeaders: addSecret,
    });
    return { ...mirror, getServerEnv };
  },
};
