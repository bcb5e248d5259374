import type { RecordOf, Trace, TraceRecord } from '../../trace/record.ts';
import type { Figure } from '../figure/figure.ts';
import { formatDuration } from '../../text/duration.ts';
import { numberOf } from '../../trace/fields.ts';
import { nameOf, whoIs } from '../../text/names.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { Sessions } from '../../facts/sessions.ts';

/** What happens to those who aren’t in the picture, and what ZooKeeper decides. @param shown ids of the lanes. */
export function worldEvents({ records }: Trace, { owners }: Sessions, shown: readonly string[]): Figure['told'] {
  return records.filter(mayBeNews).flatMap((record): Figure['told'] => {
    const { atMs } = record;
    if (record.kind === 'session' && record.change === 'expired') {
      const whose = nameOf(owners.get(record.session) ?? 'a client');
      return [{ atMs, text: `ZooKeeper ends ${whose}’s session`, decisive: true }];
    }
    if (record.kind === 'step' && record.event.type === 'slow' && !shown.includes(participantOf(record.actor))) {
      const takes = formatDuration(numberOf(record.event, 'serviceMs') ?? 0);
      return [{ atMs, text: `a call to ${whoIs(participantOf(record.actor))} now takes ${takes}`, decisive: true }];
    }
    if (record.kind !== 'fault') return [];
    const { process, between = [process] } = record.fault as { process?: string; between?: string[] };
    const isShown = between.some((who) => shown.includes(who!));
    return isShown ? [] : [{ atMs, text: faultWords(record), decisive: true }];
  });
}

function mayBeNews(record: TraceRecord): boolean {
  return record.kind === 'step' ? record.event.type === 'slow' : record.kind === 'session' || record.kind === 'fault';
}

/** @returns what a fault does and to which actor, or that it has ended: a sentence without its capital and full stop. */
export function faultWords({ fault, change }: RecordOf<'fault'>): string {
  const begins = change === 'begins';
  const { between } = fault;
  if (Array.isArray(between)) {
    const [one, other] = between.map((each) => whoIs(String(each)));
    if (fault.type === 'cut')
      return begins ? `${one} loses the next message of ${other}` : `${one} hears ${other} again`;
    return begins ? `${one} and ${other} cannot reach each other` : `${one} and ${other} reach each other again`;
  }
  const who = whoIs(typeof fault['process'] === 'string' ? fault['process'] : '');
  switch (fault.type) {
    case 'pause':
      return begins ? `${who} freezes` : `${who} wakes up`;
    case 'kill':
      return begins ? `${who} is killed` : `${who} starts again`;
    case 'disconnect':
      return begins ? `${who}’s connection is cut` : `${who} can connect again`;
    case 'expire':
      return `${who}’s session is ended`;
    case 'skew':
      return begins ? `${who}’s clock goes wrong` : `${who}’s clock is right again`;
    case 'slowDisk':
      return begins ? `${who}’s disk is slow` : `${who}’s disk is fast again`;
    default:
      return `${fault.type} of ${who} ${change}`;
  }
}
