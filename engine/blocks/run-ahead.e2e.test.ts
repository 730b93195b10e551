import { randomUUID } from "node:crypto";
import { rmSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
import { expect, onTestFinished, test } from "vitest";
import { allMachines } from "../runs/discovery/machines.testing.ts";
import {
  expectPreviewAccepted,
  formatNotebook,
  newBlog,
  openPost,
  post,
  readOutputs,
  save,
} from "./saved-notebook.testing.ts";

/** `accept` observes a new notebook with the machine's own temporary directory, in which a cell creates this one. */
const scratchName = `wren-${randomUUID()}`;

/** State that a first cell leaves behind, and a later cell that depends on it. Each save gives `N` another value. */
const traps = [
  // Random.
  ["import random\nrandom.random()", "print(random.random(), N)"],
  // File offset.
  ["f1 = open('data.csv', 'rb', buffering=0)\nf1.read(4);", "print(f1.read(6), N)"],
  // Later cell writes a file.
  [
    "import os",
    "print(os.path.exists('2.tmp'), N)\nopen('2.tmp', 'a').write('a')\nos.mkdir('d.tmp')",
  ],
  // Later cell writes to /tmp and ~.
  [
    "import os, tempfile",
    `os.mkdir(tempfile.gettempdir() + '/${scratchName}')\nos.mkdir(os.path.expanduser('~/lark'))\nprint(N)`,
  ],
  // Later cell appends to an earlier file.
  [
    "open('4.tmp', 'w').write('a');",
    "open('4.tmp', 'a').write('b')\nprint(open('4.tmp').read(), N)",
  ],
  // Later cell deletes an earlier file.
  ["import os\nopen('5.tmp', 'w').write('a');", "os.remove('5.tmp')\nprint(N)"],
  // File open for writing.
  [
    "f6 = open('6.tmp', 'w')\nf6.write('a');",
    "f6.write('b')\nf6.close()\nprint(open('6.tmp').read(), N)",
  ],
  // Temporary directory.
  [
    "import tempfile\nd7 = tempfile.TemporaryDirectory()\nopen(d7.name + '/a', 'w').write('a');",
    "print(open(d7.name + '/a').read(), N)",
  ],
  // SQLite in a file.
  [
    "import sqlite3\nc8 = sqlite3.connect('8.tmp')\nc8.execute('create table t(a)');",
    "c8.execute('insert into t values (1)')\nc8.commit()\nprint(c8.execute('select count(*) from t').fetchall(), N)",
  ],
  // SQLite in memory.
  [
    "import sqlite3\nc9 = sqlite3.connect(':memory:')\nc9.execute('create table t(a)');",
    "c9.execute('insert into t values (1)')\nprint(c9.execute('select count(*) from t').fetchall(), N)",
  ],
  // Thread pool.
  [
    "from concurrent.futures import ThreadPoolExecutor\np10 = ThreadPoolExecutor(1)\np10.submit(int).result();",
    "print(p10.submit(abs, N).result(timeout=8))",
  ],
  // Child process.
  [
    "import subprocess as s\np11 = s.Popen(['awk', '-W', 'interactive', '{print NR; fflush()}'], stdin=s.PIPE, stdout=s.PIPE, stderr=s.DEVNULL, bufsize=0)",
    "p11.stdin.write(b'a\\n')\nprint(p11.stdout.readline(), N)",
  ],
  // Later cell leaves a process.
  ["import os", "os.system('sleep 0.1 &')\nprint(N)"],
  // Shared memory.
  ["import mmap\nm13 = mmap.mmap(-1, 8)", "m13[0] += 1\nprint(m13[0], N)"],
  // Much output.
  ["print('a' * 300000)\nprint('no line break', end='')", "print(N)"],
  // An exit handler.
  ["import atexit\natexit.register(lambda: open('bye.json', 'w').write('1'));", "print(N)"],
  // Source of a function.
  [
    "import inspect\ndef f16(): return 0\ninspect.getsource(f16);",
    "def g(): return N\nprint(inspect.getsource(g))",
  ],
  // Identity of constants.
  ["import os", "a = 1000\nb = 1000\nprint(a is b, N)"],
  // Process ID.
  ["import os\npid = os.getpid()", "print(pid == os.getpid(), N)"],
  // Timer.
  ["import signal\nsignal.alarm(1000);", "print(signal.alarm(0) > 0, N)"],
] as const;

test.for(allMachines.filter(({ sandbox, tracer }) => sandbox && tracer))(
  "cells that run ahead leave the state that a new process would have",
  async (machine) => {
    const format = (number: number) => ({
      [post]: formatNotebook([
        ...traps.map(([first]) => first),
        ...traps.map(([, later]) => later.replace(/\bN\b/, String(number))),
      ]),
    });
    onTestFinished(() =>
      rmSync(path.join(os.tmpdir(), scratchName), { recursive: true, force: true }),
    );
    newBlog(machine, { ...format(0), "wren/data.csv": "a,b\n1,2\n1,3\n" });
    await openPost();
    await save(format(1));
    const { starts, preview } = await save(format(2));
    expect([starts, ...preview.outdated]).toEqual([0]);
    await expectPreviewAccepted();
  },
);

test.for(allMachines.filter(({ tracer }) => tracer))(
  "a cell above the edited one executes before the save only in a sandbox ($name)",
  async (machine) => {
    const first = "import time\nprint('Started', int(time.time() * 1000))";
    const format = (number: number) => ({ [post]: formatNotebook([first, `print(${number})`]) });
    newBlog(machine, format(0));
    await openPost();
    await save(format(1));
    // The waiting process shows no progress, so a save that may have come too early is repeated.
    let [number, hasRunAhead] = [1, false];
    while (!hasRunAhead && number < (machine.sandbox ? 30 : 3)) {
      number += 1;
      await setTimeout(500 * (number - 1));
      const savedMs = Date.now();
      await save(format(number));
      hasRunAhead = Number(/Started (\d+)/.exec(readOutputs()["stdout.txt"] ?? "")?.[1]) < savedMs;
    }
    expect(hasRunAhead).toBe(machine.sandbox);
  },
);
