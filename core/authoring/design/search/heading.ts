import { zookeeperId, type DesignPlan, type Disturbance } from '../../../machines/program/design-protocol.ts';
import { formatTimeOfDay } from '../../../text/duration.ts';
import { capitalize, formatList } from '../../../text/sentence.ts';
import { operationOf } from '../../../trace/fields.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import type { SendRecord } from '../../../trace/record.ts';
import { codeEffects } from '../code-effects.ts';
import type { DesignCase, DesignRun } from '../design.ts';
import { drawsRandom } from '../random-numbers.ts';
import { sendsBetween, type NthMessage } from './messages.ts';

/** @returns `It breaks if Noor starts at 0 s instead of 2 s.` */
export function headingOf(
  { title }: DesignCase,
  run: DesignRun,
  disturbances: readonly Disturbance[],
  { lead = '', verb = 'breaks' } = {},
): string {
  const how = disturbances.length === 0 ? 'as written' : `if ${describeDisturbances(run, disturbances)}`;
  return capitalize(`${lead}${title === undefined ? '' : `in “${title}”, `}it ${verb} ${how}.`);
}

export function describeDisturbances(run: DesignRun, disturbances: readonly Disturbance[]): string {
  return disturbances.flatMap((disturbance) => describe(run, disturbance) ?? []).join(', and ');
}

/** Includes the subtitle only if the name alone is ambiguous. */
export function nameIn({ columns }: DesignPlan, id: string): string {
  const column = columns.find((each) => each.id === id);
  if (!column) return 'The story';
  return columns.some((other) => other !== column && other.name === column.name) ? column.title : column.name;
}

/** Never rounds, because a millisecond can be the whole point. */
export function exactDuration(ms: number): string {
  if (ms > 0 && ms < 1000) return `${ms} ms`;
  if (ms > 0 && ms % 3_600_000 === 0) return `${ms / 3_600_000} h`;
  return ms > 60_000 && ms % 60_000 === 0 ? `${ms / 60_000} min` : `${Number((ms / 1000).toFixed(6))} s`;
}

function describe(run: DesignRun, disturbance: Disturbance): string | undefined {
  const { plan } = run;
  const instant = (atMs: number) =>
    plan.clockMs === undefined ? exactDuration(atMs) : formatTimeOfDay(plan.clockMs + atMs);
  if (disturbance.kind === 'runUntil') return undefined;
  if (disturbance.kind === 'seed') return describeDraws(run);
  if (disturbance.kind === 'start') {
    const { who, atMs } = plan.starts[disturbance.start]!;
    return `${nameIn(plan, who)} starts at ${instant(disturbance.atMs)} instead of ${instant(atMs)}`;
  }
  if (disturbance.kind === 'drop') return `${describeMessage(run, disturbance)} is lost`;
  if (disturbance.kind === 'fail') return `${describeMessage(run, disturbance)} is lost${whoIsTold(run, disturbance)}`;
  if ('nth' in disturbance) {
    const length = exactDuration(disturbance.forMs);
    const fate = disturbance.kind === 'delay' ? `is ${length} late` : `arrives again ${length} later`;
    return `${describeMessage(run, disturbance)} ${fate}`;
  }
  const who = nameIn(plan, disturbance.who);
  const when = instant(disturbance.atMs);
  if (disturbance.kind === 'skew') {
    const { atMs, byMs } = disturbance;
    const by = exactDuration(Math.abs(byMs));
    if (atMs === 0) return `${who}’s clock is ${by} ${byMs < 0 ? 'behind' : 'ahead'}`;
    return `${who}’s clock jumps ${by} ${byMs < 0 ? 'back' : 'ahead'} at ${when}`;
  }
  if (disturbance.kind === 'kill' && disturbance.forMs === undefined) return `${who} crashes for good at ${when}`;
  const length = exactDuration(disturbance.forMs!);
  if (disturbance.kind === 'partition')
    return `${who} is cut off from ${nameIn(plan, disturbance.other)} at ${when} for ${length}`;
  return disturbance.kind === 'pause'
    ? `${who} freezes at ${when} for ${length}`
    : `${who} crashes at ${when} and restarts ${length} later`;
}

function describeDraws({ plan, records }: DesignRun): string {
  const drawers = records.filter(drawsRandom).map((record) => {
    const line = codeEffects(record).find(({ type }) => type === 'usedRandom')?.line;
    return `${nameIn(plan, participantOf(record.actor))} (${line === undefined ? 'jitter' : `line ${line}`})`;
  });
  return `other random numbers come up for ${formatList([...new Set(drawers)])}`;
}

/** Nobody waits for an event, so nothing throws if it fails. Nor does a lock, which tries again. */
function whoIsTold({ records }: DesignRun, { who, other, nth }: NthMessage): string {
  if (who === zookeeperId || other === zookeeperId) return ' as the connection breaks';
  return sendsBetween(records, who, other)[nth - 1]?.message['isEvent'] ? '' : ', so the call throws';
}

function describeMessage({ plan, records }: DesignRun, { who, other, nth }: NthMessage): string {
  const from = nameIn(plan, who);
  const to = nameIn(plan, other);
  const requests = sendsBetween(records, other, who).filter(({ message }) => message.type === 'invoke');

  function wordsFor({ message }: SendRecord): string {
    if (message.type === 'invoke') return `“${message['label'] as string}” to ${to}`;
    const request = requests.find((sent) => sent.message['call'] === message['call']);
    if (request) return `reply to ${to}’s “${request.message['label'] as string}”`;
    const operation = operationOf(message);
    const what = operation === 'ping' ? 'heartbeat' : `“${operation}”`;
    return message.type === 'reply' ? `reply to ${to}’s ${what}` : `${what} to ${to}`;
  }

  const all = sendsBetween(records, who, other).slice(0, nth).map(wordsFor);
  const words = all[nth - 1] ?? `next message to ${to}`;
  const repeats = all.filter((each) => each === words).length;
  return `${from}’s ${repeats > 1 ? `${ordinal(repeats)} ` : ''}${words}`;
}

function ordinal(count: number): string {
  const isTeen = Math.floor(count / 10) % 10 === 1;
  return `${count}${(!isTeen && ['th', 'st', 'nd', 'rd'][count % 10]) || 'th'}`;
}
