/** Reads the lines of ZooKeeper's log that name a session, in the format that `capture` configures. */

export interface LogLine {
  /** `server-1`. */
  server: string;
  /** Since 1970. */
  wallMs: number;
  session: string;
  /** Without the time, the level and the logger. */
  message: string;
}

export interface LoggedRequest extends LogLine {
  /** The client's number for it. */
  xid: number | 'connect';
  /** Of its transaction; negative if it has none. */
  zxid: number;
}

/** @returns the lines of all servers, in order of time. */
export function logLinesOf(logs: readonly string[][]): LogLine[] {
  const lines = logs.flatMap((log, index) =>
    log.flatMap((line) => {
      const [, time = '', message = ''] = /^(\S+Z) [A-Z]+ \w+ - (.*)$/.exec(line) ?? [];
      const session = /session(?:id:| = | )(0x\w+)/.exec(message)?.[1];
      return session ? [{ server: `server-${index + 1}`, wallMs: Date.parse(time), session, message }] : [];
    }),
  );
  return lines.sort((a, b) => a.wallMs - b.wallMs);
}

export function requestsIn(lines: readonly LogLine[]): LoggedRequest[] {
  return lines.flatMap((line): LoggedRequest[] => {
    if (line.message.startsWith('Client attempting to renew')) return [{ ...line, xid: 'connect', zxid: -1 }];
    const [, type, xid, zxid] = /^Processing request:: \S+ type:(\S+) cxid:(\S+) zxid:(\S+)/.exec(line.message) ?? [];
    if (!xid || !zxid) return [];
    return [{ ...line, xid: type === 'createSession' ? 'connect' : signed(xid), zxid: signed(zxid) }];
  });
}

function signed(hex: string): number {
  return Number(BigInt.asIntN(64, BigInt(hex)));
}
