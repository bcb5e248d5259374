/** The fixtures are from `run --on --out` on Apache ZooKeeper 3.8. */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { markupOf } from '../../pictures/shapes/svg.ts';
import { chainOf } from '../../pictures/stage/why.ts';
import { stagedRunOfText } from '../../authoring/language/stage.ts';
import { mermaidOf, resolveRun, staticView } from '../../node/views/index.ts';
import { stageWithCauses } from '../../pictures/stage/read/stage-of.ts';
import { readTrace } from '../../trace/ndjson.ts';
import { reopenText } from './reopen-text.ts';

function recorded(name: string) {
  const bytes = readFileSync(new URL(`fixtures/${name}.ndjson.gz`, import.meta.url));
  return resolveRun({ trace: readTrace(gunzipSync(bytes).toString()) });
}

/** What a file of this view shows, with the sentences of its steps. */
function wordsOf(name: string, view: string): string {
  const { draw, initial, stops } = staticView(recorded(name), { view });
  const picture = markupOf(draw(initial, 'file')).replace(/<title>.*?<\/title>|<[^>]*>/g, ' ');
  return [picture, ...stops.map(({ text }) => text)].join(' ').replace(/\s+/g, ' ');
}

test('a real run of a lesson is introduced by what happened in it', () => {
  expect(recorded('real-lesson').lead).toBe(
    'Ana writes over Bo, at 20 s. Run with silenceMs=0 and pause:ana@2000-20000.',
  );
  const freezes = wordsOf('real-lesson', 'timeline').match(/frozen for \S+ m?s/g);
  expect(new Set(freezes)).toEqual(new Set(['frozen for 18 s']));
});

test.each(['timeline', 'stage', 'messages'])('the %s says that it is real, and has no freeze of length 0', (view) => {
  const words = wordsOf('real-no-freeze', view);
  expect(words).toContain('on a real ZooKeeper');
  expect(words).not.toMatch(/frozen|freezes|wakes/);
});

test('only the lesson’s own simulation is introduced by its question', () => {
  expect(resolveRun({ lesson: 'two-holders' }).lead).toContain('freezes for 20 s');
  expect(resolveRun({ lesson: 'two-holders/partitioned' }).lead).not.toContain('freezes');
  expect(resolveRun({ lesson: 'two-holders', set: [['silenceMs', '18000']] }).lead).toBe(
    'Ana writes over Bo, at 20 s. Run with silenceMs=18000.',
  );
});

test('a real run of a text has its own verdict, and the timeout that the server granted', () => {
  const { lead, trace, figure } = recorded('real-text');
  const simulated = resolveRun({ text: trace.header.text! });
  expect(simulated.lead).toMatch(/^Not true\./);
  expect(lead).toMatch(/^Only by luck\./);
  expect(figure.lanes.map(({ name }) => name)).toEqual(simulated.figure.lanes.map(({ name }) => name));
  expect(wordsOf('real-text', 'timeline')).toContain('4 s timeout');
  expect(mermaidOf(recorded('real-text'))).toContain('Recorded on a real ZooKeeper.');
});

test.each([
  ['real-text', 'timeline', 'expired at 6.7 s'],
  ['real-text', 'messages', 'unaware that it has lost the lock'],
  ['real-election', 'messages', 'heartbeat (blocked)'],
  ['real-election', 'messages', 'reconnect (delayed)'],
  ['real-expire', 'messages', 'By force: Ana’s session expires, and it loses the lock'],
])('%s as %s says “%s”', (name, view, words) => {
  expect(wordsOf(name, view)).toContain(words);
});

test('the stage shows an expiry when the observer sees it, and “Why?” leads back through it', () => {
  const { stage, why } = stageWithCauses(stagedRunOfText(reopenText(recorded('real-text').trace)));
  const { listing } = stage.boxes.find((box) => box.kind === 'card')!;
  expect(listing.lines[0]!.text).toMatch(/^takes? \//);
  const { sessions } = stage.boxes.find((box) => box.kind === 'zookeeper')!;
  expect(sessions[0]).toMatchObject({ owner: 'ana', isExpired: true, to: { atMs: 6660.938 } });
  const takeover = stage.steps.find(({ text }) => text.includes('both believe'))!;
  const causes = chainOf(why, takeover.seq).links.map(({ caption }) => caption);
  expect(causes.join(' ')).toMatch(/Ana freezes\. Ana’s session expires.* Bo is notified/);
});
