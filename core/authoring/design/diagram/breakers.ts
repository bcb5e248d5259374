/** A breaker's changes of state, and the calls that it refuses. */
import type { BreakerSettings } from '../../../machines/program/design-protocol.ts';
import { counted } from '../../../text/count.ts';
import { textOf } from '../../../trace/fields.ts';
import type { StepRecord } from '../../../trace/record.ts';
import { type DiagramDraft, joinDrafts, landmark, noteAt } from './draft.ts';
import { durationText } from './duration.ts';
import { type DiagramSource, pointOf, type RunPoint, searchBy } from './source.ts';

const topOf = (state: string | null): string => state?.split('.')[0] ?? 'closed';

export function readBreakers({ effects, steps }: DiagramSource): DiagramDraft {
  const spawns = searchBy(
    effects('spawn').filter((spawn) => spawn.kind !== 'session'),
    ({ address }) => address,
  );
  const calls = searchBy(effects('call'), ({ call }) => call);
  const refusals = steps('breaker').flatMap((step) => {
    if (!step.effects.some(({ outcome }) => textOf(outcome, 'error') === 'rejected')) return [];
    const { line, scope } = calls.before(textOf(step.event, 'call') ?? '', step.seq) ?? {};
    return noteAt({ ...pointOf(step), line, scope }, 'wait', 'Fails fast: no call is made');
  });
  const changes = steps('breaker').filter(({ from, to }) => topOf(from) !== topOf(to));
  const byAddress = searchBy(changes, ({ actor }) => actor);
  const turns = searchBy(steps('code'), ({ cause }) => String(cause));
  // The call that changes the state is drawn whole first, so it can fold with those before it.
  const afterReply = (step: StepRecord): RunPoint => {
    const turn = turns.after(String(step.seq), step.seq);
    const repliesAtOnce = ['answered', 'refused'].includes(textOf(turn?.effects[0]?.['message'], 'type') ?? '');
    return turn && repliesAtOnce
      ? { ...pointOf(step), seq: turn.seq + 1.5 / (turn.effects.length + 1) }
      : pointOf(step);
  };
  const states = changes.map((step): Partial<DiagramDraft> => {
    const spawn = spawns.before(step.actor, step.seq);
    if (spawn?.kind !== 'breaker') return {};
    const from = { ...afterReply(step), line: spawn.line };
    if (topOf(step.to) === 'closed') return { rows: [landmark(noteAt(from, 'guard', 'Breaker closes'))] };
    const isOpen = topOf(step.to) === 'open';
    const note = isOpen
      ? noteAt(from, 'risk', openingText(spawn.settings, topOf(step.from)))
      : noteAt(from, 'wait', `Half-open: allows ${counted(spawn.settings.trials, 'trial calls')}`);
    const next = byAddress.after(step.actor, step.seq);
    const to = next && afterReply(next);
    return { rows: [note], bars: [{ column: from.who, look: isOpen ? 'mistaken' : 'waits', from, to }] };
  });
  return joinDrafts([...states, { rows: refusals }]);
}

function openingText({ failures, percent, windowMs, openForMs }: BreakerSettings, before: string): string {
  const rule =
    percent === undefined
      ? `${counted(failures, 'failures')}${failures > 1 ? ' in a row' : ''}`
      : `${percent}% or more failed in ${durationText(windowMs)}`;
  return `${before === 'halfOpen' ? 'The trial failed' : rule}: breaker opens for ${durationText(openForMs)}`;
}
