import { spawnSync } from "node:child_process";
import { closeSync, mkdtempSync, openSync, rmSync, writeSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { removeOnExit } from "@receipts/disk/cleanup-on-exit.ts";
import type { Installation } from "@receipts/postgres/installations.ts";
import { openPostgres } from "../../ledger/store/postgres.ts";
import { withRetries } from "../../ledger/store/retry.ts";
import { withInjectedFailures } from "../../ledger/testing/fault.ts";
import type { PostgresServer } from "../../scripts/servers/postgres.ts";
import { startServer } from "../../scripts/servers/postgres.ts";
import type { FaultEnvironment } from "./fault-environment.ts";
import { UnsupportedFaultError } from "./fault-environment.ts";

const MEBIBYTE = 2 ** 20;
const DISK_BYTES = 96 * MEBIBYTE;
/** The number of transactions that hit the full disk before space is freed. */
const FULL_DISK_TRANSACTIONS = 6;

/**
 * Runs a server on a small disk that fills up between two statements, so that a statement or the server fails.
 * It frees the disk after a while and restarts the server if needed. Mounting needs root on Linux.
 */
export async function openFullDiskFault(installation: Installation): Promise<FaultEnvironment> {
  const disk = mkdtempSync(join(tmpdir(), "evenly-disk-"));
  removeOnExit(disk);
  const owner = `uid=${process.getuid?.() ?? 0}`;
  if (
    !runAsRoot("mount", "-t", "tmpfs", "-o", `size=${DISK_BYTES},mode=755,${owner}`, "tmpfs", disk)
  ) {
    rmSync(disk, { recursive: true });
    throw new UnsupportedFaultError(
      "a full disk takes a small one, and mounting it takes root on Linux",
    );
  }
  const server = await startServer(installation, {
    parent: disk,
    settings: { fsync: "on", full_page_writes: "on", min_wal_size: "2MB", max_wal_size: "8MB" },
  });
  const database = withRetries(await openPostgres(server.url()));
  const fillerFile = join(disk, "ballast");
  return {
    database,
    createFault: () => {
      let injectedCount = 0;
      let transactionsUntilFreed = 0;
      let spaceFreed = Promise.resolve();
      const fillDisk = async () => {
        if (transactionsUntilFreed > 0) return;
        injectedCount += 1;
        transactionsUntilFreed = FULL_DISK_TRANSACTIONS;
        writeUntilFull(fillerFile);
      };
      const freeSpace = async () => {
        transactionsUntilFreed = 0;
        rmSync(fillerFile, { force: true });
        await waitForServer(server);
      };
      return {
        inject: (ledger, random) => {
          const faultyLedger = withInjectedFailures(ledger, random, {
            duringTransaction: fillDisk,
            afterCommit: fillDisk,
          });
          return {
            ...faultyLedger,
            transaction: async (mode, work) => {
              await spaceFreed;
              try {
                return await faultyLedger.transaction(mode, work);
              } finally {
                if (transactionsUntilFreed > 0) {
                  transactionsUntilFreed -= 1;
                  if (transactionsUntilFreed === 0) spaceFreed = freeSpace();
                }
              }
            },
          };
        },
        injectedCount: () => injectedCount,
        lift: async () => {
          await spaceFreed;
          await freeSpace();
        },
      };
    },
    close: async () => {
      await database.close();
      await server.stop();
      runAsRoot("umount", disk);
      rmSync(disk, { recursive: true });
    },
  };
}

/** Runs a program as root, through a passwordless `sudo` if needed, and returns whether it succeeded. */
function runAsRoot(...command: readonly string[]): boolean {
  const sudo = process.getuid?.() === 0 ? [] : ["sudo", "--non-interactive"];
  const [program = "", ...args] = [...sudo, ...command];
  return spawnSync(program, args).status === 0;
}

/** Writes until the disk is full, in successively smaller chunks. */
function writeUntilFull(file: string): void {
  const descriptor = openSync(file, "w");
  for (let size = MEBIBYTE; size >= 1; size = Math.floor(size / 16)) {
    const chunk = Buffer.alloc(size);
    while (tryWrite(descriptor, chunk));
  }
  closeSync(descriptor);
}

function tryWrite(descriptor: number, chunk: Buffer): boolean {
  try {
    return writeSync(descriptor, chunk) > 0;
  } catch {
    return false;
  }
}

const ATTEMPTS_MAX = 600;

/** Waits until the server has recovered, and restarts it if it has exited. */
async function waitForServer(server: PostgresServer): Promise<void> {
  for (let attempts = 1; ; attempts += 1) {
    await server.restart();
    try {
      await (await openPostgres(server.url())).close();
      return;
    } catch (error) {
      if (attempts === ATTEMPTS_MAX) throw error;
      await new Promise((resolve) => setTimeout(resolve, 50));
    }
  }
}
