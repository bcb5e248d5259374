/** One embed of each kind, for the journeys that check how they fit. Add a row for a new kind. */
import { fenceMarkup } from '../../core/node/docs/fence-figure.ts';
import { lastSeat } from '../../core/node/fixtures/last-seat.ts';

const lock = 'ana and bo take /report-lock, work 4.5 s, write the report\n2 s: pause ana for 20 s';
const sentence =
  'After the deploy, a full garbage collection stopped the scheduler for longer than its session lasts. ';
const notes = [2, 8, 14, 20].map((second) => `\nnote at ${second} s: ${sentence}`).join('');
const wordy = `href="lesson.html" words="${sentence.repeat(2)}" caption="${sentence.repeat(2)}"`;

const figure = (attributes: string, text = ''): string => `<zootrope-figure ${attributes}>${text}</zootrope-figure>`;
const fence = (text: string): string => fenceMarkup(text, { file: 'page.md', firstLine: 1 }, { seeds: 1 });
const inside = (style: string, html: string): string => `<div style="${style}">${html}</div>`;

export function samples(): Record<string, string> {
  const lesson = figure('lesson="two-holders" beat="5"');
  const machine = figure('machine="session"');
  return {
    lesson,
    'lesson with long words': figure(`lesson="two-holders" ${wordy}`),
    'lesson with too little height': figure('lesson="two-holders" style="height: 150px"'),
    'lesson with an automatic height': figure('lesson="two-holders" style="height: auto"'),
    'lesson in a flex row': inside('display: flex', lesson),
    'lesson in a grid cell': inside('display: grid; place-items: center', `<div>${lesson}</div>`),
    timeline: figure('lesson="two-holders" view="timeline"'),
    stage: figure('lesson="idempotency" view="stage"'),
    ending: figure('lesson="lease" view="ending" href="lesson.html"'),
    messages: figure('view="messages"', lock),
    statechart: figure('lesson="two-holders" view="statechart"'),
    machine,
    'machine with a height': figure('machine="breaker" style="height: 440px"'),
    'machine in a flex row': inside('display: flex', machine),
    'text with notes': figure('', lock + notes),
    primer: figure('lesson="how-breakers-work" beat="recover"'),
    'primer with long words': figure(`lesson="how-locks-work" ${wordy}`),
    'primer with an automatic height': figure('lesson="how-retries-work" style="height: auto"'),
    fence: fence(lock),
    'fence with a stage': fence(`view: stage\n${lock}`),
    'fence with messages': fence(`view: messages\n${lock}`),
    design: fenceMarkup(lastSeat, { file: 'page.md', firstLine: 1, kind: 'design' }),
    'fence in a flex row': inside('display: flex', fence('machine: session')),
  };
}

/** @returns a page for the site's root, with every sample in a section that `misfits` measures. */
export function samplePage(shown = samples()): string {
  const sections = Object.entries(shown).map(([title, html]) => `<section title="${title}">${html}</section>`);
  return `<!doctype html><html lang="en"><head><meta charset="utf-8"><title>Embeds</title></head>
<body><script type="module" src="/embed/zootrope-figure.js"></script>${sections.join('\n')}</body></html>`;
}
