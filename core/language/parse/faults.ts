import type { ServerFailure } from '../../machines/lock-service/rules.ts';
import { form, type Form } from './form.ts';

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
