import { maxNameLength } from '../../wire/client-name.ts';

/** Who a trial's clients are: their sessions, and the names by which faults know them. */
export function clientRoster() {
  /** In the order in which they were opened. */
  const sessions: string[] = [];
  const names = new Map<string, string>();
  const ends = new Map<string, 'closed' | 'expired'>();
  const known = new Set<string>();
  /** Sessions that have said their name, so it needn't be guessed from their data. */
  const announced = new Set<string>();

  /** A client that has lost its session may write its name on a new one without queueing for the lock again. */
  function learnName(session: string, data: string | null, isEphemeral: boolean): void {
    if (announced.has(session) || data === null || data.length > 2 * maxNameLength) return;
    const text = Buffer.from(data, 'base64').toString();
    if (text === '' || text.length > maxNameLength || !(isEphemeral || known.has(text))) return;
    known.add(text);
    // The latest comes last.
    names.delete(session);
    names.set(session, text);
  }

  return {
    learnName,
    announce(session: string, name: string): void {
      announced.add(session);
      names.set(session, name);
    },
    open(session: string): void {
      if (sessions.lastIndexOf(session) < 0) sessions.push(session);
    },
    end: (session: string, how: 'closed' | 'expired') => void ends.set(session, how),
    /**
     * Looks up a client by its session, by `client-2` for the second that connected, or by its name: what it announces, or
     * writes into its ephemerals, as kazoo's locks do. If several have that name, the latest wins.
     */
    sessionOf(who: string): string | undefined {
      const [, count] = /^client-(\d+)$/.exec(who) ?? [];
      if (count !== undefined) return sessions[Number(count) - 1];
      return sessions.includes(who) ? who : [...names].findLast(([, name]) => name === who)?.[0];
    },
    nameOf: (session: string) => names.get(session) ?? `client-${sessions.indexOf(session) + 1}`,
    /** Undefined while the session lives. */
    endOf: (session: string) => ends.get(session),
    isNamed: (session: string) => names.has(session),
    sessions: (): readonly string[] => sessions,
  };
}
