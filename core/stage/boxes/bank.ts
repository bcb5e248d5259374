import { chargesOf } from '../../facts/charges.ts';
import type { Step } from '../../facts/steps.ts';
import type { PanelBox, StageEntry, Status } from '../../frame/stage/stage.ts';
import { instantOf, setValue } from '../../frame/stage/track.ts';
import { counted } from '../../text/count.ts';
import { numberOf } from '../../trace/fields.ts';
import type { Run } from '../run.ts';
import type { Member } from './members.ts';
import { totalOf } from './tracks.ts';

const mostEntries = 60;

/** An entry for each charge that the bank begins, and how many charges there are for how many orders. */
export function bankOf(run: Run, { steps }: Member): Pick<PanelBox, 'status' | 'parts'> {
  const entries: StageEntry[] = [];
  const open = new Map<unknown, StageEntry>();
  const status: PanelBox['status'] = [];
  const made = new Map(chargesOf(run.trace).map((charge) => [charge.step, charge]));
  let [charges, orders] = [0, 0];
  for (const step of steps) {
    const { event, effects } = step;
    const finish = (id: unknown, outcome: Status) => {
      const entry = open.get(id);
      if (entry) setValue(entry.status, step, outcome);
      open.delete(id);
    };
    if (step.from === null) for (const id of open.keys()) finish(id, { text: 'never made', tone: 'done' });
    const work = effects.find(({ type }) => type === 'work');
    if (work) entries.push(entryOf(step, entries.length + 1, numberOf(work, 'forMs') ?? 0));
    if (work) open.set(work['id'], entries.at(-1)!);
    if (event.type !== 'worked') continue;
    if (!made.has(step)) {
      finish(event['id'], { text: 'declined', tone: 'done' });
      continue;
    }
    const isAgain = made.get(step)!.isRepeat;
    const tone = run.harms.some(({ seq }) => seq <= step.seq) ? 'harm' : 'waits';
    [charges, orders] = [charges + 1, orders + Number(!isAgain)];
    finish(event['id'], isAgain ? { text: 'paid again', tone } : { text: 'paid', tone: 'holds' });
    const short = counted(charges, 'charges');
    setValue(status, step, {
      text: `${short} for ${counted(orders, 'orders')}`,
      short,
      tone: charges > orders ? tone : 'done',
    });
  }
  if (entries.length <= mostEntries) return { status, parts: [{ is: 'entries', entries }] };
  const count = totalOf(steps, ({ effects }) => effects.filter(({ type }) => type === 'charged').length);
  return { status: [], parts: [{ is: 'count', label: 'charged', tone: 'done', count }] };
}

function entryOf(step: Step, number: number, forMs: number): StageEntry {
  const attempt = numberOf(step.event, 'attempt');
  return {
    from: instantOf(step),
    label: `charge ${number}`,
    status: [[step.atMs, step.seq, { text: 'charging', tone: 'calls' }]],
    dueMs: step.atMs + forMs,
    ...(attempt !== undefined && { attempt }),
  };
}
