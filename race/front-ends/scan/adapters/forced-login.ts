// Django REST framework's `force_authenticate` logs a user in without a credential. A header names that user to the scanned
// server, into which `django.py` is loaded too. That server accepts the header only with the secret of this run.

import { randomBytes } from "node:crypto";
import { copyFile, mkdtemp } from "node:fs/promises";
import { delimiter, join } from "node:path";
import type { CallSettings, HeaderList } from "../../applications/parse-call.ts";
import type { SavedRecording } from "../../applications/recording.ts";
import { addLoginSecret, hasLoginHeader } from "../login-header.ts";
import { getAdapterFile } from "./adapter-file.ts";

type ForcedLogin = {
  /** Returns the variables that make a server accept the header, given those that it already gets. */
  readonly getServerEnv: (values: ReadonlyMap<string, string>) => Record<string, string>;
  /** Adds the secret to the header, if there is one. */
  readonly addSecret: (headers: HeaderList) => HeaderList;
};

/** `serverDirectory` is that of the temporary PostgreSQL server, with which the copy of `django.py` is removed. */
export async function openForcedLogin(serverDirectory: string): Promise<ForcedLogin> {
  const secret = randomBytes(16).toString("hex");
  const directory = await mkdtemp(join(serverDirectory, "login"));
  await copyFile(getAdapterFile("django.py"), join(directory, "sitecustomize.py"));
  return {
    getServerEnv: (values) => {
      const path = values.get("PYTHONPATH") ?? process.env["PYTHONPATH"];
      const PYTHONPATH = [directory, path || []].flat().join(delimiter);
      return { PYTHONPATH, YICHUS_LOGIN_SECRET: secret };
    },
    addSecret: (headers) => addLoginSecret(headers, secret),
  };
}

/** Lets the servers of a saved finding accept the forced logins of its requests, if there are any. */
export async function withForcedLogin(
  serverDirectory: string,
  calls: readonly CallSettings[],
  recording: SavedRecording,
): Promise<{ readonly calls: readonly CallSettings[]; readonly recording: SavedRecording }> {
  if (!calls.some(({ headers }) => hasLoginHeader(headers))) return { calls, recording };
  const { getServerEnv, addSecret } = await openForcedLogin(serverDirectory);
  const serverEnv = getServerEnv(new Map(Object.entries(recording.values ?? {})));
  return {
    calls: calls.map((call) => ({ ...call, headers: addSecret(call.headers ?? []) })),
    recording: { ...recording, values: { ...recording.values, ...serverEnv } },
  };
}
