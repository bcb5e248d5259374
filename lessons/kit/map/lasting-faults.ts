const kill = {
  link: 'See every restart',
  point: 'Which restarts do harm?',
  happens: ['crashes, and is started again', 'crash, and are started again'],
  spot: ['crashes at {fromMs}, and is back after {forMs}', 'crash at {fromMs}, and are back after {forMs}'],
} as const;

/** Faults that last, by their verb in a reader's text: what its map says of them. Both times stand in braces. */
export const lastingFaults = {
  pause: {
    link: 'See every freeze',
    point: 'Which freezes do harm?',
    happens: ['freezes', 'freeze'],
    spot: ['freezes at {fromMs} for {forMs}', 'freeze at {fromMs} for {forMs}'],
  },
  kill,
  restart: {
    link: 'See every restart',
    point: 'Which restarts do harm?',
    happens: ['restarts', 'restart'],
    spot: ['stops at {fromMs}, and is back after {forMs}', 'stop at {fromMs}, and are back after {forMs}'],
  },
  crash: kill,
  partition: {
    link: 'See every outage',
    point: 'Which outages do harm?',
    happens: ['is cut off', 'are cut off'],
    spot: ['is cut off at {fromMs} for {forMs}', 'are cut off at {fromMs} for {forMs}'],
  },
  cut: {
    link: 'See every outage',
    point: 'Which outages do harm?',
    happens: ['has no connection', 'have no connection'],
    spot: ['loses the connection at {fromMs} for {forMs}', 'lose the connection at {fromMs} for {forMs}'],
  },
} as const;

export type LastingFault = keyof typeof lastingFaults;

/** @param text without mistakes. @returns what leads to its map, if it has a fault that lasts. */
export function mapLink(text: string): string | undefined {
  const [, verb] = /^(?!\s*#).*\b(pause|kill|restart|crash|partition|cut) [^:\n]+ for /im.exec(text) ?? [];
  return verb && lastingFaults[verb.toLowerCase() as LastingFault].link;
}
