/** What the author's code says about itself: notes, headings, statuses and labelled sleeps. */
import { neutralTones } from '../../../pictures/sequence/sequence.ts';
import { codeAddress } from '../../../machines/program/design-protocol.ts';
import { type DiagramDraft, joinDrafts, landmark, noteAt } from './draft.ts';
import { durationText } from './duration.ts';
import { type DiagramSource, searchBy } from './source.ts';

const looks = {
  plain: { note: 'plain', status: 'status', bar: 'status' },
  good: { note: 'guard', status: 'guard', bar: 'holds' },
  bad: { note: 'bad', status: 'bad', bar: 'harms' },
} as const;

export function readNotes(source: DiagramSource): DiagramDraft {
  const { marks } = source;
  const rows = [
    ...marks('note').map((mark) => noteAt(mark, looks[mark.tone].note, mark.text)),
    ...marks('phase').map((mark) => noteAt(mark, 'phase', mark.text)),
    ...marks('caption').map((mark) => noteAt(mark, 'caption', mark.text)),
    ...marks('summary').map((mark) => noteAt(mark, 'remark', mark.text)),
    ...marks('uncaught').flatMap((mark) => (mark.isOwn ? landmark(noteAt(mark, 'bad', `Fails: ${mark.text}`)) : [])),
  ];
  return joinDrafts([{ rows }, ...statusesOf(source), ...sleepsOf(source)]);
}

/** A status outlasts `quiet`, so it is always drawn. Setting the same one again changes nothing. */
function statusesOf({ marks, steps }: DiagramSource): DiagramDraft[] {
  const starts = searchBy(
    steps('code').filter(({ from }) => from === null),
    ({ actor }) => actor,
  );
  const latest = new Map<string, string>();
  const changes = marks('status').filter(({ who, seq, tone, text }) => {
    const before = latest.get(who);
    latest.set(who, `${starts.before(codeAddress(who), seq)?.seq ?? 0} ${tone} ${text}`);
    return latest.get(who) !== before;
  });
  const byColumn = searchBy(changes, ({ who }) => who);
  const shadeOf = shades(changes.flatMap(({ tone, text }) => (tone === 'plain' && text ? text : [])));
  return changes
    .filter(({ text }) => text)
    .map((mark) => ({
      rows: [
        {
          ...noteAt(mark, looks[mark.tone].status, mark.text, { shade: shadeOf(mark.text) }),
          isHidden: false,
          isStatus: true,
        },
      ],
      bars: [{ column: mark.who, look: looks[mark.tone].bar, from: mark, to: byColumn.after(mark.who, mark.seq) }],
    }));
}

/** Each status gets its own shade if there are enough. Failing that, those that differ only in a number share one. */
function shades(texts: readonly string[]): (text: string) => number {
  const areMany = new Set(texts).size > neutralTones.length;
  const kindOf = (text: string): string => (areMany ? text.replace(/\d+/g, '') : text);
  const kinds = [...new Set(texts.map(kindOf))];
  return (text) => (kinds.length > neutralTones.length ? 0 : Math.max(0, kinds.indexOf(kindOf(text))));
}

function sleepsOf({ marks, plan }: DiagramSource): DiagramDraft[] {
  const wakes = searchBy(marks('woke'), ({ who, id }) => `${who} ${id}`);
  return marks('sleeps').flatMap((mark): DiagramDraft[] => {
    const { who, id, seq, label, forMs, scope } = mark;
    if (!label || scope?.isQuiet) return [];
    // A label with a number probably gives the length itself.
    const text = forMs && plan.show.times !== false && !/\d/.test(label) ? `${label} (${durationText(forMs)})` : label;
    const rows = [noteAt(mark, 'plain', text, { waitMs: forMs ?? undefined })];
    // A method already has a bar for its work.
    if (scope?.caller) return [{ rows, bars: [] }];
    return [
      {
        rows,
        bars: [
          { column: who, look: 'awaits', from: mark, to: wakes.after(`${who} ${id}`, seq), snaps: ['back', 'ahead'] },
        ],
      },
    ];
  });
}
