import type { RaceLevel } from "@receipts/formats/solver/race.ts";
import { shapeOf } from "../explore/varying.ts";
import { Undecided } from "../problem.ts";
import { type Bell, makeBell } from "../run/bell.ts";
import { hazardsOfStatement } from "../run/hazards.ts";
import type { DatabaseAddress, Delivery } from "../run/session.ts";
import { abandoned, type Controls, type Statement } from "../run/side.ts";
import { bareText, kindOf } from "../run/sql-text.ts";
import type { Channel, Router } from "./channel.ts";
import { type Link, openLink } from "./link.ts";
import { type Guest, listen, type Port } from "./listen.ts";
import { errorResponse } from "./messages.ts";
import { type Classify, classifierOf } from "./visibility.ts";

/** Something that a call has asked for, and that needs a turn. */
export type Arrival = {
  readonly text: string;
  /** Orders the arrivals that come together. */
  readonly rank: string;
  /** Hands it to the scheduler. `onAnswer` is called before the application continues. */
  readonly submit: (onAnswer: (delivery: Delivery) => void) => void;
};

/** A call in the current order. */
export type Caller = {
  readonly name: string;
  readonly controls: Controls;
  readonly bell: Bell;
  readonly arrivals: Arrival[];
  /** The connections on which it has taken turns. */
  readonly channels: Set<Channel>;
  /** Whether it has started or received an answer, and may therefore send statements. */
  isAtWork: boolean;
  isFinished: boolean;
};

/** The connections of the proxy, and the calls that their statements belong to. */
export type Switchboard = {
  readonly place: DatabaseAddress;
  readonly links: Set<Link>;
  level: RaceLevel["level"];
  classify: Classify;
  /** Receives the visible statements that belong to no call, which then run at once. Without it, they are strays. */
  onOutside: ((text: string) => void) | undefined;
  /** The shapes of the queries that the application sends on its own. They take no turn. */
  readonly polled: Set<string>;
  /** The isolation levels that the application has asked for itself. */
  readonly ownLevels: Set<string>;
  /** During a reset: the connections that wait for its end. */
  paused: (() => void)[] | undefined;
  callers: readonly Caller[];
  /** Whether the last order ended before its calls did. Their further statements fail. */
  isDraining: boolean;
  /** Whether a call has used the port that all calls share. */
  isShared: boolean;
  /** Counts the requests of all connections. */
  traffic: number;
  /** The first error since it was last taken. */
  trouble: Error | undefined;
};

/** A statement that came while its call was not expected to send one. */
export class Stray extends Undecided {
  readonly text: string;

  constructor(who: string, text: string) {
    super(
      `${who} sent a statement on its own, as from a timer, a poller or a background job: ${shapeOf(text)}`,
    );
    this.text = text;
  }
}

export function makeSwitchboard(place: DatabaseAddress): Switchboard {
  return {
    place,
    links: new Set(),
    level: "read committed",
    classify: classifierOf(),
    onOutside: () => undefined,
    polled: new Set(),
    ownLevels: new Set(),
    paused: undefined,
    callers: [],
    isDraining: false,
    isShared: false,
    traffic: 0,
    trouble: undefined,
  };
}

export function makeCaller(name: string, controls: Controls): Caller {
  const state = { arrivals: [], channels: new Set<Channel>(), isAtWork: false, isFinished: false };
  return { name, controls, bell: makeBell(), ...state };
}

/** Opens a port whose statements belong to one call. Without `owner`, they belong to the call that is running. */
export function openPort(board: Switchboard, owner?: string): Promise<Port> {
  const { host, database } = board.place;
  const router = routerOf(board);
  const accept = (guest: Guest) => {
    const wanted = guest.parameters.get("database") ?? guest.parameters.get("user");
    if (wanted !== database) {
      const why = `yichus race serves only the database in DATABASE_URL and PGDATABASE, not "${wanted}"`;
      guest.socket.end(errorResponse("FATAL", "3D000", why));
      return;
    }
    board.traffic += 1;
    board.links.add(openLink(guest, { folder: host, owner, router }));
  };
  const cancel = () => refuse(board, owner, "cancelled a statement, and timeouts are not explored");
  return listen(accept, cancel);
}

/** Ends the current order with an error, or the next one if none is running. */
export function fail(board: Switchboard, error: Error): void {
  board.trouble ??= error;
  board.callers[0]?.controls.fail(board.trouble);
}

/** Passes an arrival to a call. Returns false if the call is not expected to send anything. */
export function deliver(caller: Caller | undefined, arrival: Arrival): boolean {
  if (caller?.isAtWork !== true) return false;
  caller.arrivals.push(arrival);
  caller.bell.ring();
  return true;
}

/** Returns whether the last order ended before its calls did. */
export function isDraining(board: Switchboard): boolean {
  board.isDraining ||= board.callers.some((it) => it.controls.isOver() && !it.isFinished);
  return board.isDraining;
}

function routerOf(board: Switchboard): Router {
  return {
    level: () => board.level,
    ownLevels: board.ownLevels,
    classify: (text) => board.classify(text),
    schedule: (channel, statement) => {
      channel.isAside = true;
      return schedule(board, channel, statement);
    },
    refuse: ({ owner }, reason) => refuse(board, owner, reason),
    isPaused: () => board.paused !== undefined,
    untilResumed: () => new Promise((resolve) => board.paused?.push(resolve)),
    moved: (channel) => {
      board.traffic += 1;
      for (const link of board.links) {
        if (link.channel === channel && channel.upstream.isClosed()) board.links.delete(link);
      }
      for (const { bell } of board.callers) bell.ring();
    },
  };
}

function callerOf({ callers }: Switchboard, owner: string | undefined): Caller | undefined {
  return callers.find(({ name, isAtWork }) => (owner === undefined ? isAtWork : name === owner));
}

function refuse(board: Switchboard, owner: string | undefined, reason: string): void {
  if (isDraining(board) || board.callers.every(({ isFinished }) => isFinished)) return;
  fail(board, new Undecided(`${callerOf(board, owner)?.name ?? "a call"} ${reason}`));
}

function schedule(
  board: Switchboard,
  channel: Channel,
  statement: Omit<Statement, "settle">,
): Promise<Delivery> | undefined {
  const { text, values = [] } = statement.query;
  const refused = Promise.resolve<Delivery>({ ok: false, error: abandoned() });
  const isPolled = board.polled.size > 0 && board.polled.has(shapeOf(text));
  if (isPolled && !channel.transaction.hasTakenTurns) return undefined;
  if (isDraining(board)) return refused;
  if (board.onOutside !== undefined) return void board.onOutside(text);
  const caller = callerOf(board, channel.owner);
  if (caller?.isAtWork !== true) {
    fail(board, new Stray(channel.owner ?? "the application", text));
    return refused;
  }
  if (isDefinition(text)) {
    fail(
      board,
      new Undecided(
        `${caller.name} changes the schema, which cannot be undone while it stays connected: ${text}`,
      ),
    );
    return refused;
  }
  board.isShared ||= channel.owner === undefined;
  caller.channels.add(channel);
  return new Promise((resolve) => {
    const submit: Arrival["submit"] = (onAnswer) => {
      const settle = (delivery: Delivery) => {
        channel.isAside = false;
        onAnswer(delivery);
        resolve(delivery);
      };
      caller.controls.submit({ ...statement, settle });
    };
    deliver(caller, { text, rank: JSON.stringify([shapeOf(text), text, values]), submit });
  });
}

/** Code in a DO block or a function may or may not change the schema. The reset finds out. */
function isDefinition(text: string): boolean {
  if (kindOf(text) !== "other" || /^do\b/.test(bareText(text))) return false;
  return hazardsOfStatement({ text }, new Map()).has("catalog");
}
