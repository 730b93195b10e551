import { describe, expect, test } from "vitest";
import {
  checkOrThrow,
  createScenario,
  runCheck,
  summarizeVerdicts,
} from "./small-model.testing.ts";

const counter = `
n = cell("n", 0)

def increment(by: Int) -> IO[Unit]:
  seen <- n.read().bind()
  n.write(seen.add(by))

def at_once(by: Int) -> IO[Unit]: transaction(increment(by))

def n_is(value: Int) -> IO[Bool]:
  now <- n.read().bind()
  pure(now.eq_Int(value))

def is_two(now: Int) -> Bool: now.eq_Int(2)
`;

const lostUpdate = `${counter}
properties = [AlwaysAtEnd("none is lost", n_is(2)), Sometimes("both count", n_is(2))]
export (increment, at_once, properties)
`;

describe("exact interleaving counts", () => {
  // a and b are symmetric, so there are 8 states: 3 where neither has written (0, 1 or 2 have read), 3 where one has
  // written (the other has not read, has read 0 or has read 1), and 2 where both have written (the counter is 1 or 2).
  // There are 7 steps between these states, plus 4 that first explore each operation alone.
  //
  // The interleavings are aAbB, abAB, abBA, baAB, baBA and bBaA, where a lowercase letter is a read and an uppercase
  // letter is a write. Only the first and the last keep both updates.
  test("two increments have 6 interleavings, of which 4 lose an update", async () => {
    const result = await checkOrThrow(lostUpdate, createScenario("a: increment 1, b: increment 1"));
    expect(result.explored).toMatchObject({ interleavings: "6", states: 8, steps: 11 });
    expect(result.explored?.reduction).toEqual({ components: 1, symmetric: [["a", "b"]] });
    expect(summarizeVerdicts(result)).toEqual([
      "none is lost: violated, 4, abba 1",
      "both count: holds, 2, aabb 0",
    ]);
  });

  test("two transactional increments have 2 interleavings, and neither loses an update", async () => {
    const result = await checkOrThrow(lostUpdate, createScenario("a: at_once 1, b: at_once 1"));
    expect(result.explored).toMatchObject({ interleavings: "2", states: 3 });
    expect(summarizeVerdicts(result)).toEqual([
      "none is lost: holds, 0",
      "both count: holds, 2, ab 0",
    ]);
  });

  // Before b runs, a has 4 states: before its read, having read 0, before its last write with n = 5, and finished.
  // After b it has 7: before its read; having read 0 or 1; before its last write with n = 5 or 6, whatever it read;
  // and finished with n = 5 or 6.
  test("a value that was read but is no longer needed does not distinguish states", async () => {
    const body = `${counter}
def forgetful(by: Int) -> IO[Unit]:
  seen <- n.read().bind()
  _ <- n.write(seen.add(by)).bind()
  n.write(by)

properties = [AlwaysAtEnd("not one", n_is(5)), Sometimes("six", n_is(6))]
export (forgetful, at_once, properties)
`;
    const result = await checkOrThrow(body, createScenario("a: forgetful 5, b: at_once 1"));
    expect(result.explored).toMatchObject({ interleavings: "4", states: 11 });
  });

  // After its read, an operation has only `n.write(1)` left, whatever its input. There are 4 states where neither has
  // written, 3 where one has (a or b before its read, or either before its write), and 1 where both have.
  test("different operations with the same remaining steps share states", async () => {
    const body = `${counter}
def raise(by: Int) -> IO[Unit]:
  _ <- n.read().bind()
  n.write(by.div(by))

properties = [SometimesAtEnd("one", n_is(1))]
export (raise, properties)
`;
    const result = await checkOrThrow(body, createScenario("a: raise 1, b: raise 2"));
    expect(result.explored).toMatchObject({ interleavings: "6", states: 8 });
    expect(summarizeVerdicts(result)).toEqual(["one: holds, 6, aabb 0"]);
  });

  test("two operations are not treated as equal when their long lists differ only in the last element", async () => {
    const body = `${counter}
def add_all(items: List[Int]) -> IO[Unit]: at_once(items.foldl_List(0, add))

def long(last: Int) -> IO[Unit]:
  transaction(pure([*[0 for _ in range(1000)], last])).bind(add_all)

properties = [SometimesAtEnd("three", n_is(3))]
export (long, properties)
`;
    const result = await checkOrThrow(body, createScenario("a: long 1, b: long 2"));
    expect(summarizeVerdicts(result)).toEqual(["three: holds, 6, aabb 0"]);
  });

  // b runs before a, after a, or at one of the two points between a's steps, where its update is lost.
  test("a value that an operation has read and still needs is kept while the operation writes another cell", async () => {
    const body = `${counter}
m = cell("m", 0)

def late(by: Int) -> IO[Unit]:
  seen <- n.read().bind()
  _ <- m.write(by).bind()
  n.write(seen.add(by))

properties = [AlwaysAtEnd("none is lost", n_is(2)), Sometimes("both count", n_is(2))]
export (late, at_once, properties)
`;
    const result = await checkOrThrow(body, createScenario("a: late 1, b: at_once 1"));
    expect(result.explored).toMatchObject({ interleavings: "4", states: 11 });
    expect(summarizeVerdicts(result)).toEqual([
      "none is lost: violated, 2, aaba 1",
      "both count: holds, 2, aaab 0",
    ]);
  });

  // The transaction runs before a's read, between its read and write (where its update is lost), or after.
  test("one non-transactional and one transactional increment have 3 interleavings, of which 1 loses an update", async () => {
    const result = await checkOrThrow(lostUpdate, createScenario("a: increment 1, b: at_once 1"));
    expect(result.explored).toMatchObject({ interleavings: "3", reduction: { symmetric: [] } });
    expect(summarizeVerdicts(result)).toEqual([
      "none is lost: violated, 1, aba 1",
      "both count: holds, 2, aab 0",
    ]);
  });

  // There are 8!/2!^4 = 2520 interleavings, and only the 4! serial ones lose no update.
  test("four increments have 2520 interleavings, of which 2496 lose an update", async () => {
    const body = lostUpdate.replaceAll("n_is(2)", "n_is(4)");
    const result = await checkOrThrow(
      body,
      createScenario([..."abcd"].map((id) => `${id}: increment 1`).join(", ")),
    );
    expect(result.explored?.interleavings).toBe("2520");
    expect(result.properties.map(({ interleavings }) => interleavings)).toEqual(["2496", "24"]);
  });

  test("a violation in an intermediate state fails an Always property at the earliest step, but does not fail an AlwaysAtEnd property", async () => {
    const body = `${counter}
def is_not(value: Int) -> IO[Bool]:
  now <- n.read().bind()
  pure(not(now.eq_Int(value)))

properties = [
  Always("never two", is_not(2)),
  AlwaysAtEnd("not two at the end", is_not(2)),
  Sometimes("one", n_is(1)),
]
export (at_once, properties)
`;
    const result = await checkOrThrow(
      body,
      createScenario("a: at_once 1, b: at_once 1, c: at_once 1"),
    );
    expect(summarizeVerdicts(result)).toEqual([
      "never two: violated, 6, ab 0",
      "not two at the end: holds, 0",
      "one: holds, 6, a 0",
    ]);
  });
});

const twoCounters = `${counter}
m = cell("m", 0)

def other(by: Int) -> IO[Unit]:
  seen <- m.read().bind()
  _ <- m.write(seen.add(by)).bind()
  m.write(seen.add(by).add(by))

def m_is(value: Int) -> IO[Bool]:
  now <- m.read().bind()
  pure(now.eq_Int(value))

def both(at_n: Int, at_m: Int) -> IO[Bool]:
  is_n <- n_is(at_n).bind()
  is_m <- m_is(at_m).bind()
  pure(and(is_n, is_m))
`;

describe("independent groups of operations", () => {
  test("operations on different cells are explored separately, but their interleavings are counted together", async () => {
    const body = `${twoCounters}
properties = [Sometimes("n", n_is(2)), SometimesAtEnd("m", m_is(2)), AlwaysAtEnd("n at the end", n_is(2))]
export (increment, other, properties)
`;
    const result = await checkOrThrow(
      body,
      createScenario("a: increment 1, b: increment 1, c: other 1"),
    );
    // One group has 4 steps in 6 interleavings, and the other has 3 steps in one. Together that gives 6 * 7!/(4! 3!) =
    // 210.
    expect(result.explored).toMatchObject({ interleavings: "210", reduction: { components: 2 } });
    expect(result.operations.map(({ component }) => component)).toEqual([0, 0, 1]);
    expect(summarizeVerdicts(result)).toEqual([
      "n: holds, 70, aabb 0",
      "m: holds, 210, cccaabb 0",
      "n at the end: violated, 140, abbaccc 1",
    ]);
  });

  test("two groups of operations are explored together if one property reads cells of both", async () => {
    const body = `${twoCounters}
properties = [Sometimes("both", both(1, 1))]
export (increment, other, properties)
`;
    const result = await checkOrThrow(body, createScenario("a: increment 1, c: other 1"));
    expect(result.explored).toMatchObject({ interleavings: "10", reduction: { components: 1 } });
    // n is 1 after a's second step, and m is 1 until c's third step. That step must come last, which leaves 4!/(2! 2!)
    // interleavings.
    expect(summarizeVerdicts(result)).toEqual(["both: holds, 6, aacc 0"]);
  });

  test("two groups of operations are explored together even if they share a cell only in some interleavings", async () => {
    const body = `${twoCounters}
def copies(_: Int) -> IO[Unit]:
  seen <- n.read().bind()
  if is_two(seen):
    m.write(seen)
  else:
    pure(())

properties = [Sometimes("m", m_is(2)), Sometimes("n", n_is(2))]
export (copies, increment, other, properties)
`;
    const result = await checkOrThrow(
      body,
      createScenario("a: increment 2, b: copies, c: other 5"),
    );
    expect(result.explored?.reduction.components).toBe(1);
    // b copies n to m if it runs after both steps of a: aabb interleaved with ccc gives 7!/(4! 3!) interleavings.
    // Otherwise b only reads, at one of 2 positions before a's second step, which with ccc gives 2 * 6!/(3! 3!).
    expect(summarizeVerdicts(result)).toEqual(["m: holds, 35, aabb 0", "n: holds, 75, aa 0"]);
  });
});

const lockedCounter = `${counter}
lock = cell("lock", False)

def is_free(taken: Bool) -> Bool: not(taken)

def take(_: Int) -> IO[Unit]:
  _ <- lock.await(is_free).bind()
  lock.write(True)

def guarded(by: Int) -> IO[Unit]:
  _ <- transaction(take(0)).bind()
  _ <- increment(by).bind()
  lock.write(False)

def twice(_: Int) -> IO[Unit]:
  _ <- transaction(take(0)).bind()
  transaction(take(0))
`;

describe("blocking operations", () => {
  const body = `${lockedCounter}
properties = [AlwaysAtEnd("none is lost", n_is(2)), Sometimes("both count", n_is(2))]
export (guarded, twice, properties)
`;

  test("two increments under a lock have 2 interleavings", async () => {
    const result = await checkOrThrow(body, createScenario("a: guarded 1, b: guarded 1"));
    expect(result.explored?.interleavings).toBe("2");
    expect(summarizeVerdicts(result)).toEqual([
      "none is lost: holds, 0",
      "both count: holds, 2, aaaabbb 0",
      "every operation comes to its end: holds, 0",
    ]);
    expect(result.schedules[0]?.steps[1]?.waiting).toEqual(["b"]);
  });

  test("a deadlock is reported, and AlwaysAtEnd properties are not checked in the deadlocked state", async () => {
    const result = await checkOrThrow(body, createScenario("a: twice, b: guarded 1"));
    expect(summarizeVerdicts(result)).toEqual([
      "none is lost: holds, 0",
      "both count: violated, no interleaving reaches it, 0",
      // a runs before b or after b. The lock keeps b's four steps together.
      "every operation comes to its end: violated, 2, a 0",
    ]);
  });
});

describe("property defects reported before exploration", () => {
  const getReasons = async (
    properties: string,
    operations = "a: increment 1",
  ): Promise<unknown> => {
    const body = `${twoCounters}
properties = ${properties}
export (increment, other, properties)
`;
    const { explored, properties: results } = await checkOrThrow(body, createScenario(operations));
    expect(explored).toBeNull();
    return results.map(({ verdict, reason }) => `${verdict}: ${reason}`);
  };

  test.each([
    [
      '[Always("x", n_is(1)), Sometimes("y", n_is(1))]',
      "violated: false at the start, before any operation has run",
    ],
    [
      '[Sometimes("x", n_is(0))]',
      "inconclusive: vacuous: true at the start, before any operation has run",
    ],
    ['[Sometimes("x", pure(True))]', "inconclusive: vacuous: it reads no cell"],
    [
      '[Sometimes("x", m_is(1))]',
      "inconclusive: vacuous: no operation in the scenario uses its cells",
    ],
    [
      '[Always("x", n_is(0)), Sometimes("y", m_is(1))]',
      "inconclusive: not paired: add a Sometimes property on the same cells to show that it is not vacuous",
    ],
  ])("reports a defect for the properties %s", async (properties, reason) => {
    const [first] = (await getReasons(properties)) as string[];
    expect(first).toBe(reason);
  });

  test("no property is explored if one of them is vacuous", async () => {
    expect(await getReasons('[Sometimes("x", n_is(0)), Sometimes("y", n_is(1))]')).toEqual([
      "inconclusive: vacuous: true at the start, before any operation has run",
      "inconclusive: not explored, because of another property",
    ]);
  });
});

describe("search bound", () => {
  test("properties decided within the bound keep their verdicts, and the rest are inconclusive", async () => {
    const body = `${lostUpdate.replace("properties = [", 'properties = [Sometimes("one", n_is(1)), ')}`;
    const scenario = createScenario(
      [..."abcdef"].map((id, index) => `${id}: increment ${index + 1}`).join(", "),
    );
    const result = await checkOrThrow(body, scenario, { bound: 40 });
    expect(result.explored).toMatchObject({ interleavings: null, bound: 40 });
    expect(result.properties.map(({ name, verdict, reason }) => [name, verdict, reason])).toEqual([
      ["one", "holds", null],
      ["none is lost", "inconclusive", "search bound exhausted"],
      ["both count", "holds", null],
    ]);
    expect(result.schedules[0]?.fewest).toBe(false);
  });
});

describe("replay", () => {
  const scenario = createScenario("a: increment 1, b: increment 1");

  test("follows the given schedule and reports the cell values after each step", async () => {
    const result = await checkOrThrow(lostUpdate, scenario, { replay: ["a", "b", "b", "a"] });
    expect(result.schedule.map(({ state }) => state[0]?.value)).toEqual(["0", "0", "1", "1"]);
    expect(result.schedule.map(({ preempts }) => preempts)).toEqual([null, "a", null, null]);
    expect(summarizeVerdicts(result)).toEqual([
      "none is lost: violated",
      "both count: inconclusive, this schedule does not reach it",
    ]);
  });

  test.each([
    [["a", "x"], 'replay.json: at /1: the scenario has no operation "x".'],
    [["a", "a", "a"], "replay.json: at /2: a has already finished."],
  ])("rejects the schedule %j", async (replay, problem) => {
    const { status, problems } = await runCheck(lostUpdate, scenario, { replay });
    expect(status).toBe(2);
    expect(problems).toContain(problem);
  });
});

describe("invalid programs and scenarios", () => {
  test.each([
    [lostUpdate, "a: decrement 1", 'at /operations/0/operation: there is no handler "decrement"'],
    [lostUpdate, "a: increment x", "at /operations/0/input: expected an integer"],
    [
      lostUpdate,
      "a: increment 1, a: increment 1",
      'at /operations/1/id: the id "a" is already used',
    ],
    [`${counter}export increment\n`, "a: increment 1", "No package exports properties"],
    [
      lostUpdate.replace("n_is(2)", 'n_is(2)), Sometimes("none is lost", n_is(1)'),
      "a: increment 1",
      'Two properties are named "none is lost".',
    ],
    [
      `${counter}
def writes(_: Int) -> IO[Bool]:
  _ <- n.write(1).bind()
  pure(True)

properties = [Sometimes("x", writes(0))]
export (increment, properties)
`,
      "a: increment 1",
      'The property "x" must be read-only, but it contains a write.',
    ],
    [
      `${lostUpdate}\ndef inner(by: Int) -> IO[Unit]:\n  _ <- increment(by).bind()\n  cell("new", 0).write(1)\nexport inner\n`,
      "a: inner 1",
      'The cell "new" is not a top-level value',
    ],
    [`${lostUpdate}\nk = cell("n", 0)\nexport k\n`, "a: increment 1", 'Two cells are named "n".'],
  ])(
    "exits with status 2 and explains what is invalid in the program or scenario (case %#)",
    async (body, operations, problem) => {
      const { status, problems } = await runCheck(body, createScenario(operations));
      expect(status).toBe(2);
      expect(problems).toContain(problem);
    },
  );

  test.each([
    [{ initial: { x: "1" } }, 'at /initial/x: there is no cell "x"'],
    [{ initial: { n: true } }, "at /initial/n: expected an integer"],
    [{ properties: ["none"] }, 'at /properties/0: there is no property "none"'],
    [
      { steps: [] },
      'at /steps: unknown field "steps"; a scenario has schema, operations, initial, properties, database',
    ],
    [{ schema: "yichus.scenario/2" }, 'at /schema: expected "yichus.scenario/1"'],
  ])("rejects a scenario with %j", async (overrides, problem) => {
    const { status, problems } = await runCheck(
      lostUpdate,
      createScenario("a: increment 1", overrides),
    );
    expect(status).toBe(2);
    expect(problems).toContain(problem);
  });
});

test("a scenario sets the initial cell values and selects the properties to check", async () => {
  const overrides = { initial: { n: "5" }, properties: ["both count"] };
  const result = await checkOrThrow(lostUpdate, createScenario("a: increment -3", overrides));
  expect(result.initial).toEqual([{ cell: "n", value: "5" }]);
  expect(summarizeVerdicts(result)).toEqual(["both count: holds, 1, aa 0"]);
});

test("the text report lists a violation step by step", async () => {
  const { text, status } = await runCheck(
    lostUpdate,
    createScenario("a: increment 1, b: increment 1"),
  );
  expect(status).toBe(1);
  expect(text).toBe(`VIOLATED  always at the end: none is lost (broken by 4 of 6)
holds     sometimes: both count (reached by 2 of 6)

Explored 8 states, 11 steps of at most 1,000,000. They cover all 6 interleavings.
All operations were explored together; a, b are symmetric.

How "none is lost" fails at the end: 4 steps, 1 preemption (the minimum).
     n = 0
  1. a reads n: 0.
     n = 0
  2. b, preempting a, reads n: 0.
     n = 0
  3. b writes n: 1.
     n = 1
  4. a writes n: 1.
     n = 1
`);
});
