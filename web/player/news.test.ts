import { expect, test } from 'vitest';
import primer from '../../lessons/how-sessions-work/primer.ts';
import { openBeat } from '../../lessons/kit/fixtures/play-beat.ts';
import { newsOf } from './news.ts';

test.each([
  ['restart', 'Ana: dead.'],
  ['freeze', 'Ana: frozen.'],
])('a process that the %s control stops is news, although its machine takes no step', (control, news) => {
  const play = openBeat(primer, 'free-play');
  play.press({ control });
  play.seek(play.nowMs + 1000);
  expect(newsOf(play, undefined)).toBe(news);
});
