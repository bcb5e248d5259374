/** Writes to two replicas: a clerk's save, and the messages that it causes between them. */
import { type ReplicaDecision, replicatedWritesOf } from '../../../../analysis/facts/replicated-writes.ts';
import { textOf } from '../../../../trace/fields.ts';
import type { StageCast } from './cast.ts';
import { quoted, type Teller, telling } from './telling.ts';

export function replicaTeller(cast: StageCast): Teller {
  const { decisions } = replicatedWritesOf(cast.run.trace);
  const isReplica = (address: string): boolean => /^(stamped|versioned)-replica$/.test(cast.machineAt(address) ?? '');
  return ({ steps, received }) => {
    if (received?.ended?.kind === 'arrive' && cast.machineAt(received.to) === 'replication-lag') {
      const what = { copy: 'a copy of', answer: 'its answer about' }[received.body.type] ?? 'a request to save';
      const text = `${cast.name(received.from)} sends ${cast.name(received.to)} ${what} ${idOf(received.body)}.`;
      return telling(received.from, text, 'replicates a write', { transfers: [received], rank: 'change' });
    }
    const step = steps.find(({ actor, event }) => isReplica(actor) && 'id' in event);
    if (!step) return undefined;
    const decision = decisions.find((own) => own.step === step);
    const clerk = steps.find(({ actor }) => cast.machineAt(actor) === 'clerk');
    const replica = cast.name(step.actor);
    const what = idOf(step.event);
    const say = (text: string) => telling(step.actor, text, 'handles a write', { rank: 'change', lineAt: step });
    if (step.event.type === 'answer' && clerk)
      return say(
        `${replica} tells ${cast.name(clerk.actor)} that ${what} is ${step.event['isKept'] ? 'saved' : 'refused'}.`,
      );
    if (step.event.type === 'save' && clerk)
      return say(`${cast.name(clerk.actor)} saves ${what} at ${replica}, which ${reactionTo(decision)}.`);
    return say(`${replica} processes ${what}, and ${reactionTo(decision)}.`);
  };
}

function idOf(message: object): string {
  return quoted(textOf(message, 'id') ?? '');
}

function reactionTo(decision: ReplicaDecision | undefined): string {
  if (!decision) return 'passes it on';
  if (decision.is === 'refused') return 'refuses it: the version has changed';
  if (decision.is === 'dropped') return 'drops it: its stamp is lower';
  return decision.stored.length > 1 ? 'keeps both values' : 'keeps it';
}
