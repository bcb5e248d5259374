import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { sampled } from '../../../e2e/suite/sampled.ts';
import { type Arrow, type Band, emptyLane, type Timeline, type Lane, type Mark, type Span } from './timeline.ts';
import { shapesOf } from './layout.ts';
import { planOf, type Room } from './plan.ts';
import { type Box, isInside, type Shape, textWidth, touch, smallest } from '../shapes/shape.ts';

const endMs = 25_000;
const instant = fc.integer({ min: 0, max: endMs });
const tone = fc.constantFrom('holds', 'waits', 'doubtful', 'calls', 'done', 'harm');
const words = fc.constantFrom(
  'Ana’s',
  'frozen',
  'wrong: it’s Bo’s',
  'still thinks it holds the lock',
  'empty',
  'Bo’s old numbers',
);

/** What begins when; each stretch lasts until the next. */
const begun = fc.record(
  {
    fromMs: instant,
    look: fc.constantFrom<Span['look'][]>('bar', 'thin', 'hatched', 'ground', 'ghost', 'gap', 'silent', 'none'),
    tone,
    label: words,
    says: words,
    number: fc.integer({ min: 1, max: 9 }),
    wrong: fc.boolean(),
  },
  { requiredKeys: ['fromMs', 'look', 'tone', 'says'] },
);
const mark = fc.record({ atMs: instant, look: fc.constantFrom<Mark['look'][]>('dot', 'cross', 'stop', 'tick'), tone });
const wedge = fc.record({ fromMs: fc.integer({ min: 0, max: 9000 }), toMs: fc.constant(12_000), label: words });

const lane = fc
  .record({
    name: fc.constantFrom('Ana', 'Bo', 'The report', 'The circuit breaker'),
    rows: fc.constantFrom(1, 1, 1, 50),
    begun: fc.array(begun, { minLength: 1, maxLength: 7 }),
    marks: fc.array(mark, { maxLength: 5 }),
    wedges: fc.array(wedge, { maxLength: 1 }),
    stairs: fc.array(fc.record({ atMs: instant, count: fc.integer({ min: 1, max: 5 }) }), { maxLength: 2 }),
  })
  .map(({ begun: unsorted, ...rest }) => {
    const sorted = [...unsorted].sort((a, b) => a.fromMs - b.fromMs);
    const spans = sorted.map((span, i): Span => {
      return { ...span, toMs: sorted[i + 1]?.fromMs ?? endMs, ...(rest.rows > 1 && { row: i }) };
    });
    return { ...rest, spans };
  });

const figure = fc.array(lane, { minLength: 1, maxLength: 5 }).chain((lanes): fc.Arbitrary<Timeline> => {
  const id = fc.nat(lanes.length - 1).map(String);
  const band = fc.record({
    between: fc.tuple(id, id),
    fromMs: fc.constant(8000),
    toMs: fc.integer({ min: 8001, max: endMs }),
    label: words,
  });
  const arrow = fc.record(
    {
      from: id,
      to: id,
      sentMs: instant,
      tone,
      refused: fc.boolean(),
      label: words,
      number: fc.integer({ min: 1, max: 9 }),
    },
    { requiredKeys: ['from', 'to', 'sentMs', 'tone'] },
  );
  return fc.record({
    endMs: fc.constant(endMs),
    lanes: fc.constant(lanes.map((lane, i): Lane => ({ ...lane, id: String(i) }))),
    bands: fc.array(band as fc.Arbitrary<Band>, { maxLength: 1 }),
    arrows: fc
      .array(arrow, { maxLength: 4 })
      .map((all) => all.map((arrow): Arrow => ({ ...arrow, arrivedMs: arrow.sentMs + 500 }))),
    told: fc.constant([]),
  });
});

const room: fc.Arbitrary<Room> = fc.record(
  {
    width: fc.integer({ min: 300, max: 1900 }),
    height: fc.integer({ min: 150, max: 1000 }),
    nowMs: instant,
    showsNow: fc.boolean(),
    asks: fc.constant('0'),
    grip: instant.map((atMs) => ({ lane: '0', atMs, label: '16 s' })),
  },
  { requiredKeys: ['width', 'height'] },
);

type Text = Extract<Shape, { is: 'text' }>;

/** Where the letters are, without the air around them. */
function inkOf({ x, y, size, text, anchor, look }: Text): Box {
  const width = textWidth(text, size, look.includes('strong'));
  const left = anchor === 'end' ? x - width : anchor === 'middle' ? x - width / 2 : x;
  return { x: left + 0.5, y: y - size * 0.72, width: width - 1, height: size * 0.92 };
}

const textsOf = (shapes: readonly Shape[]) => shapes.filter((shape): shape is Text => shape.is === 'text');

test('no text is small, cut off, or written over another', () => {
  fc.assert(
    fc.property(figure, room, (drawn, space) => {
      const texts = textsOf(shapesOf(drawn, space));
      for (const [i, one] of texts.entries()) {
        expect(one.size).toBeGreaterThanOrEqual(smallest);
        expect(isInside(inkOf(one), { x: 0, y: 0, ...space }), `"${one.text}" is inside`).toBe(true);
        const covered = texts.slice(i + 1).filter((other) => touch(inkOf(one), inkOf(other)));
        expect(covered, `under "${one.text}"`).toHaveLength(0);
      }
    }),
    { numRuns: sampled(200) },
  );
});

test('every lane is named where there is room, whatever crosses its name', () => {
  fc.assert(
    fc.property(figure, room, (drawn, space) => {
      const names = textsOf(shapesOf(drawn, { ...space, height: 120 * drawn.lanes.length })).map(({ text }) => text);
      for (const { name } of drawn.lanes) expect(names).toContain(name);
    }),
    { numRuns: sampled(200) },
  );
});

test('everything drawn is inside the space given', () => {
  fc.assert(
    fc.property(figure, room, fc.boolean(), (drawn, space, isCard) => {
      for (const shape of shapesOf(drawn, isCard ? { ...space, height: 96, width: 216, isCard } : space)) {
        if (shape.is !== 'rect' || shape.look === 'grip') continue;
        const all = { x: 0, y: 0, width: isCard ? 216 : space.width, height: isCard ? 96 : space.height };
        expect(
          isInside(shape, { ...all, width: all.width + 0.1, height: all.height + 0.1 }),
          JSON.stringify(shape),
        ).toBe(true);
      }
    }),
    { numRuns: sampled(200) },
  );
});

test('the background of a question mark ends at the edge of a card', () => {
  const spans = [{ fromMs: 0, toMs: endMs, look: 'bar', tone: 'holds', says: 'Ana’s' }];
  const drawn = { endMs, lanes: [{ ...emptyLane, id: '0', name: 'Ana', spans }], bands: [], arrows: [], told: [] };
  const shapes = shapesOf(drawn, { width: 216, height: 96, nowMs: 23_345, asks: '0', isCard: true });
  const backdrop = shapes.find((shape) => shape.is === 'rect' && shape.look === 'backdrop') as Box;
  expect(backdrop.x + backdrop.width).toBeCloseTo(216, 1);
});

const report: Timeline = {
  endMs: 20_000,
  bands: [],
  arrows: [],
  told: [],
  lanes: [
    {
      id: 'report',
      name: 'The report',
      rows: 1,
      marks: [],
      wedges: [],
      stairs: [],
      spans: [
        { fromMs: 0, toMs: 19_000, look: 'ground', tone: 'done', label: 'Bo’s numbers', says: 'Bo’s numbers' },
        {
          fromMs: 19_000,
          toMs: 20_000,
          look: 'ground',
          tone: 'harm',
          label: 'Ana’s old numbers',
          says: 'Ana’s old numbers',
        },
      ],
    },
  ],
};

test('on a phone, a lane that is too low for labels shows its final value beside its name', () => {
  const textsIn = (height: number) => textsOf(shapesOf(report, { width: 320, height })).map(({ text }) => text);
  expect(textsIn(60)).toContain('Ana’s old numbers');
  expect(textsIn(60)).not.toContain('Bo’s numbers');
});

test('words above the first lane have their room, also where the figure is low', () => {
  const [first] = report.lanes;
  const frozen: Span = { fromMs: 5000, toMs: 20_000, look: 'hatched', tone: 'holds', label: 'frozen', says: 'frozen' };
  const lanes = ['ana', 'bo', 'shop'].map((id) => ({ ...first!, id, name: id, spans: id === 'ana' ? [frozen] : [] }));
  expect(textsOf(shapesOf({ ...report, lanes }, { width: 700, height: 130 })).map(({ text }) => text)).toContain(
    'frozen',
  );
});

test('a band’s label takes priority over a countdown’s', () => {
  const bar: Span = { fromMs: 0, toMs: 20_000, look: 'bar', tone: 'holds', says: 'leads' };
  const wedges = [{ fromMs: 4000, toMs: 14_000, label: 'time left' }];
  const lanes = ['ana', 'bo'].map((id): Lane => {
    return { id, name: id, rows: 1, marks: [], stairs: [], spans: id === 'ana' ? [bar] : [], wedges };
  });
  const figure: Timeline = { endMs: 20_000, lanes, arrows: [], told: [], bands: [] };
  const wordsWith = (bands: Band[]) =>
    textsOf(shapesOf({ ...figure, bands }, { width: 330, height: 130 })).map(({ text }) => text);
  expect(wordsWith([])).toContain('time left');
  const words = wordsWith([{ between: ['ana', 'bo'], fromMs: 14_000, toMs: 19_900, label: 'two lead' }]);
  expect(words).toContain('two lead for 5.9 s');
});

test('harm that lasts to the end has no length and no closing line', () => {
  const lanes = ['ana', 'bo'].map((id) => ({ ...emptyLane, id, name: id }));
  const drawn = (toMs: number, nowMs = 20_000) => {
    const band: Band = { between: ['ana', 'bo'], fromMs: 5000, toMs, harmsFromMs: 5000, label: 'nobody works' };
    const shapes = shapesOf(
      { endMs: 20_000, lanes, bands: [band], arrows: [], told: [] },
      { width: 800, height: 400, nowMs },
    );
    return [textsOf(shapes).at(-1)?.text, shapes.filter((shape) => shape.look === 'line harm').length];
  };
  expect(drawn(15_000)).toEqual(['nobody works for 10 s', 2]);
  expect(drawn(20_000)).toEqual(['nobody works from here on', 1]);
  expect(drawn(20_000, 12_000)).toEqual(['nobody works', 1]);
});

test('a card has no words', () => {
  fc.assert(
    fc.property(figure, (drawn) => textsOf(shapesOf(drawn, { width: 240, height: 110, isCard: true })).length === 0),
  );
});

test('what is stored has its words beside an arrow that crosses it', () => {
  const ground: Span = { fromMs: 5000, toMs: 25_000, look: 'ground', tone: 'holds', label: 'new', says: 'new' };
  const lanes = ['ana', 'server', 'bo'].map((id): Lane => {
    return { id, name: id, rows: 1, spans: id === 'server' ? [ground] : [], marks: [], wedges: [], stairs: [] };
  });
  const arrow: Arrow = { from: 'ana', to: 'bo', sentMs: 5500, arrivedMs: 5500, tone: 'calls' };
  const shapes = shapesOf({ endMs, lanes, bands: [], arrows: [arrow], told: [] }, { width: 700, height: 300 });
  expect(textsOf(shapes).map(({ text }) => text)).toContain('new');
});

describe('a lane that only counts', () => {
  const counting = (count: number): Timeline => {
    const lane = { rows: 1, spans: [], marks: [], wedges: [], stairs: [] };
    const lanes = [
      { ...lane, id: 'server', name: 'Server', stairs: [{ atMs: 5000, count }], counts: 'requests' },
      { ...lane, id: 'ana', name: 'Ana' },
    ];
    return { endMs, lanes, bands: [], arrows: [], told: [] };
  };
  const space = { width: 700, height: 300 };
  /** From the foot of the stairs to their top. */
  const heightOf = (shapes: readonly Shape[]) => {
    const stairs = shapes.find((shape) => shape.is === 'path' && shape.look === 'wedge') as { d: string };
    const [, foot, top] = /^M\S+ (\S+)V(\S+)H/.exec(stairs.d) ?? [];
    return Number(foot) - Number(top);
  };

  test('has no bar', () => {
    expect(planOf(counting(4), space).places.map(({ height }) => height > 0)).toEqual([false, true]);
  });

  test('is drawn to the scale of the figure beside it', () => {
    const alone = heightOf(shapesOf(counting(10), space));
    expect(heightOf(shapesOf(counting(10), { ...space, beside: counting(40) }))).toBeCloseTo(alone / 4, 0);
    expect(heightOf(shapesOf(counting(40), { ...space, beside: counting(10) }))).toBeCloseTo(alone, 0);
  });

  test('keeps its own scale beside a count of something else', () => {
    const beside = counting(40);
    beside.lanes[0]!.counts = '% failures';
    expect(heightOf(shapesOf(counting(10), { ...space, beside }))).toBe(heightOf(shapesOf(counting(10), space)));
  });

  test('is seen to reach its threshold, even if it starts again at once', () => {
    const figure = counting(5);
    figure.lanes[0]!.limit = { count: 5, label: 'opens at 5' };
    const lasting = heightOf(shapesOf(figure, space));
    figure.lanes[0]!.stairs.push({ atMs: 5000, count: 0 });
    expect(heightOf(shapesOf(figure, space))).toBe(lasting);
  });
});

test('the lane that is asked about gets a question mark', () => {
  const lanes = [{ ...emptyLane, id: 'ana', name: 'Ana' }];
  const figure: Timeline = { endMs: 20_000, lanes, bands: [], arrows: [], told: [] };
  const shapes = shapesOf(figure, { width: 330, height: 130, nowMs: 10_000, asks: 'ana' });
  expect(textsOf(shapes).map(({ text }) => text)).toContain('?');
});

describe('on a phone', () => {
  const phone = { width: 330, height: 200 };
  const lanesWith = (spans: Span[]) => ['The shop', 'The bank'].map((id) => ({ ...emptyLane, id, name: id, spans }));
  const sent = (sentMs: number): Arrow => ({
    from: 'The shop',
    to: 'The bank',
    sentMs,
    arrivedMs: sentMs,
    tone: 'calls',
  });
  const shapesWith = (spans: Span[], arrows: Arrow[], more?: Partial<Room>) =>
    shapesOf({ endMs, lanes: lanesWith(spans), arrows, bands: [], told: [] }, { ...phone, ...more });
  const wordsWith = (...parts: Parameters<typeof shapesWith>) => textsOf(shapesWith(...parts)).map(({ text }) => text);

  test('harm is named at the very edge', () => {
    const span: Span = { fromMs: 21_000, toMs: endMs, look: 'bar', tone: 'harm', label: 'paid, no book', says: '' };
    expect(wordsWith([span], [])).toContain('paid, no book');
  });

  test('a refusal is named between two other arrows', () => {
    const refusal = { ...sent(12_000), refused: true, label: '1 < 2: refused', short: 'refused' };
    expect(wordsWith([], [sent(10_000), refusal, sent(14_000)])).toContain('refused');
  });

  test('a name that an arrow crosses has a background', () => {
    const backdrops = (sentMs: number) =>
      shapesWith([], [sent(sentMs)]).filter((shape) => shape.look === 'backdrop').length;
    expect([backdrops(2000), backdrops(20_000)]).toEqual([1, 0]);
  });

  test('a handle has its value', () => {
    expect(wordsWith([], [], { grip: { lane: 'The bank', atMs: 20_000, label: '7 s' } })).toContain('7 s');
  });
});

test('harm that comes after a band does not widen it', () => {
  const lanes = ['ana', 'bo'].map((id) => ({ ...emptyLane, id, name: id }));
  const shading = (harmsFromMs: number) => {
    const band: Band = { between: ['ana', 'bo'], fromMs: 5000, toMs: 8000, harmsFromMs, label: 'two lead' };
    const figure = { endMs: 20_000, lanes, bands: [band], arrows: [], told: [] };
    return shapesOf(figure, { width: 800, height: 400, nowMs: 20_000 }).filter(({ look }) => look === 'band waits');
  };
  expect(shading(15_000)).toEqual([shading(8000)[0]]);
});
