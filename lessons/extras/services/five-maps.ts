import type { Atlas, MapNote } from '../../kit/map/atlas.ts';
import { unsurveyed } from '../../kit/map/survey.ts';
import { writtenAtlas } from '../../kit/map/written-map.ts';
import { awayMs, fateCell, nextCell, type NextValue } from './cells.ts';
import { rulesOf, timeoutOf } from './client-notes.ts';
import { runsIn, type Simulated, type ClientId, type TrialId } from './trials.ts';
import { serviceNotes } from './service-notes.ts';

const workMs = 6000;

const textOn = (service: string): string => `on ${service}
ana takes the lock, works ${workMs / 1000} s, writes the report
bo takes the lock, works 1 s, writes the report
2 s: pause ana for ${awayMs / 1000} s
expect a late write`;

/** One text on each service, on one scale, not yet surveyed. A blank map has its price, so each also says what other faults do. */
export function fiveMaps(simulated: readonly Simulated[]): Atlas {
  const settings = `Timeouts: ${timeoutOf('kazoo')}, Kubernetes ${timeoutOf('client-go')}.`;
  const atlas: Atlas = {
    ...writtenAtlas(textOn('ZooKeeper'))!,
    title: `Across: freeze starts at. Up: freeze lasts. ${settings}`,
    point: 'Ana holds the lock and freezes. Bo waits.',
    begins: ['fromMs', 0, workMs],
    lasts: ['forMs', 0, 36_000],
    wording: {
      begins: 'freeze starts at',
      lasts: 'freeze lasts',
      settings,
      harmIf: 'can write late if frozen',
      blank: ['freezes, and', 'no late write'],
    },
  };
  const sheets = serviceNotes.map(({ name, usual }) => {
    const notes = pricesOf(simulated, usual);
    return { id: usual, title: name, text: textOn(name), knobs: {}, dots: [], survey: unsurveyed, notes };
  });
  return { ...atlas, sheets };
}

const waits: Partial<Record<NextValue, string>> = { never: 'forever', 'on-return': 'for her', 'at-once': '0 s' };

const watched = { clock: 'that runs out', thread: 'that renews the lock', connection: 'that stays open' };

function pricesOf(simulated: readonly Simulated[], client: ClientId): MapNote[] {
  const of = (trialId: TrialId) => runsIn(simulated, client, trialId)!;
  const { value: fate, ...crash } = fateCell(of('crash'), of('hung'));
  const isLate = fate !== 'kept' && of('crash').trials.some((trial) => trial.isLate);
  const { watches } = rulesOf(client);
  return [
    { about: 'watches', says: `a ${watches}`, more: watched[watches] },
    ...(['frozen', 'killed', 'hung'] as const).map((trialId) => {
      const { value, ...cell } = nextCell(of(trialId), trialId);
      return { ...cell, about: trialId, says: `Bo waits ${waits[value] ?? cell.says}` };
    }),
    { ...crash, about: 'server crash', says: `lock ${crash.says}`, ...(isLate && { more: 'late write possible' }) },
  ];
}
