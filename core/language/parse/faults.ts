import type { Fault } from '../../scenario/faults.ts';
import type { ServerFailure } from '../../machines/lock-service/rules.ts';
import { form, matchForm, type Form } from './form.ts';
import type { Token } from './tokens.ts';

/** What breaks, and for how long. The words are those of `zootrope serve --script`, and more that it can't do. */
export interface FaultSentence {
  type:
    | 'pause'
    | 'kill'
    | 'cut'
    | 'partition'
    | 'expire'
    | 'loseReply'
    | 'loseRequest'
    | 'terminate'
    | 'hang'
    | 'jump'
    | ServerFailure;
  targets: readonly string[];
  forMs?: number;
  /** How far a clock jumps ahead. */
  byMs?: number;
}

/** What is offered for a line that isn't understood. */
export const commonStrikeForms: readonly Form<FaultSentence>[] = [
  form(
    'pause {who} for {time}',
    'pause ana for 20 s',
    'freeze freezes stop suspend hang hangs stall sleep gc block stuck',
    ([who, time]) => ({
      type: 'pause',
      targets: who!.names,
      forMs: time!.value,
    }),
  ),
  form('kill {who}', 'kill ana', 'crash crashes die dies shoot terminate sigkill exit', ([who]) => ({
    type: 'kill',
    targets: who!.names,
  })),
  form('kill {who} for {time}', 'kill ana for 3 s', 'restart restarts reboot crash bounce down', ([who, time]) => ({
    type: 'kill',
    targets: who!.names,
    forMs: time!.value,
  })),
  form(
    'partition {who} for {time}',
    'partition ana for 20 s',
    'isolate disconnect unplug network outage unreachable offline separate off',
    ([who, time]) => ({
      type: 'partition',
      targets: who!.names,
      forMs: time!.value,
    }),
  ),
  form('cut {who}', 'cut ana', 'disconnect reset drop close', ([who]) => ({ type: 'cut', targets: who!.names })),
  form(
    'cut {who} for {time}',
    'cut ana for 3 s',
    'disconnect disconnects reset drop refuse connection loses',
    ([who, time]) => ({
      type: 'cut',
      targets: who!.names,
      forMs: time!.value,
    }),
  ),
  form('expire {who}', 'expire ana', 'end session lose timeout invalidate', ([who]) => ({
    type: 'expire',
    targets: who!.names,
  })),
  form('lose reply to {word}', 'lose a reply to ana', 'drop answer response', ([who]) => ({
    type: 'loseReply',
    targets: [who!.text],
  })),
  form('lose request of {word}', 'lose a request of ana', 'drop message from', ([who]) => ({
    type: 'loseRequest',
    targets: [who!.text],
  })),
];

const outage = (type: ServerFailure, says: string, example: string) =>
  form<FaultSentence>(`${says} for {time}`, `${example} for 2 s`, '', (values) => ({
    type,
    targets: [values.length > 1 ? values[0]!.text : 'server'],
    forMs: values.at(-1)!.value,
  }));

const jump = (way: string, sign: number) =>
  form<FaultSentence>(
    `{server} clock jump {time} ${way}`,
    `the server's clock jumps 1 min ${way}`,
    '',
    ([server, by]) => ({
      type: 'jump',
      targets: [server!.text],
      byMs: sign * by!.value,
    }),
  );

export const strikeForms: readonly Form<FaultSentence>[] = [
  ...commonStrikeForms,
  form('terminate {who}', 'terminate ana', '', ([who]) => ({ type: 'terminate', targets: who!.names })),
  form('{who} work hang', "ana's work hangs", '', ([who]) => ({ type: 'hang', targets: who!.names })),
  outage('restart', 'restart {server}', 'restart the server'),
  outage('crash', 'crash {server}', 'crash the server'),
  outage('failover', 'fail over', 'fail over'),
  outage('staleFailover', 'fail over to stale replica', 'fail over to a stale replica'),
  jump('ahead', 1),
  jump('back', -1),
];

/** What a strike is among clients of ZooKeeper. */
export function faultsOf({ type, targets, forMs, byMs = 0 }: FaultSentence, atMs: number, servers: number): Fault[] {
  // What is done to a process comes after whatever it was that called for it.
  const fromMs = type === 'loseReply' || type === 'loseRequest' ? atMs : atMs + 0.001;
  const lasts = forMs === undefined ? {} : { toMs: fromMs + forMs };
  const toMs = fromMs + (forMs ?? 600_000);
  const all = Array.from({ length: servers }, (_, at) => `server-${at + 1}`);
  return targets.flatMap((process): Fault[] => {
    const others = all.filter((other) => other !== process);
    switch (type) {
      case 'pause':
        return [{ type, process, fromMs, toMs }];
      // Neither kazoo nor Curator closes its session on SIGTERM by itself.
      case 'terminate':
      case 'kill':
        return [{ type: 'kill', process, fromMs, ...lasts }];
      // A server has every write on its disk, however it goes down.
      case 'restart':
      case 'crash':
        return all.map((server) => ({ type: 'kill', process: server, fromMs, toMs }));
      // The last server wins the first election, and none that lacks a committed write can win the next.
      case 'failover':
      case 'staleFailover':
        return [{ type: 'kill', process: all.at(-1)!, fromMs, toMs }];
      case 'jump':
        return all.map((server) => ({ type: 'skew', process: server, offsetMs: byMs, fromMs }));
      case 'hang':
        return [];
      case 'expire':
        return [{ type, process, fromMs }];
      case 'cut':
        return [{ type: 'disconnect', process, fromMs, ...lasts }];
      case 'partition':
        return others.map((server) => ({ type, between: [process, server], fromMs, toMs }));
      case 'loseReply':
        return [{ type: 'cut', between: [process, 'server-1'], fromMs, toMs }];
      case 'loseRequest':
        return [{ type: 'cut', between: ['server-1', process], fromMs, toMs }];
    }
  });
}

/** @returns undefined if the tokens are not a fault. */
export function parseFaultSentence(tokens: readonly Token[]): FaultSentence | undefined {
  return strikeForms.map((form) => matchForm(form, tokens)?.said).find(Boolean);
}
