/** The rest of the program, which the listings import. */

type Servers = ReadonlySet<string>;
type Change = number | { balance: number; version: number };

export const servers: Servers;
/** Waits for a quorum of OKs, or until its timeout. A server that stays silent is in neither set. */
export function write(to: Servers, change: Change): Promise<{ oks: Servers; noes: Servers }>;
/** Sends a rollback, once. */
export function rollBack(to: Servers): void;
/** These two repeat their message in the background, until each server has confirmed it. */
export function keepWriting(to: Servers, change: Change): void;
export function keepRollingBack(to: Servers): void;
/** Asks a majority for its newest version, and returns a higher one. */
export function nextVersion(from: Servers): Promise<number>;
export function askEach(from: Servers): Promise<number>[];
/** Resolves with the first value on which a majority agrees. */
export function majorityOf(answers: Promise<number>[]): Promise<number>;
export function show(balance: number): void;
