import { expect, test } from 'vitest';
import { actionForms } from '../parse/actions.ts';
import { counters, eventForms } from '../parse/events.ts';
import { faultForms } from '../parse/faults.ts';
import { firstWord, matchAny, withoutArticles, type Form } from '../parse/form.ts';
import { parseText } from '../parse/parse-text.ts';
import { settingForms } from '../parse/settings.ts';
import { tokenize } from '../parse/tokens.ts';
import { additions, choicesAt } from './index.ts';
import { outlineOf, type Phrase } from './outline.ts';

const tables: Partial<Record<Phrase['role'], readonly Form<unknown>[]>> = {
  action: actionForms,
  fault: faultForms,
  setting: settingForms,
  service: settingForms,
  claim: eventForms,
};

/** Synonyms have the same meaning, and only one of them is offered. */
const meanings = new Map(
  Object.values(tables).flatMap((forms) =>
    forms.map((form) => [form, JSON.stringify(matchAny(forms, tokenize(form.example)))] as const),
  ),
);

/** A press offers the other wordings of an event, and the other forms of a verb. */
function familyOf(form: Form<unknown>): string {
  return eventForms.some((event) => event === form)
    ? matchAny(eventForms, tokenize(form.example))!.does
    : firstWord(form);
}

const phrasesIn = (text: string) => outlineOf(text).flatMap(({ phrases }) => phrases);
const starts = additions('', 'participant').map(({ text }) => ({ text: text.replace(/^50 /, '2 ') }));

test('every form of the grammar can be reached by presses from an empty text', { timeout: 120_000 }, () => {
  const queue = starts.flatMap(({ text }, at) => [
    ...additions(text, 'setting'),
    ...additions(text, 'expect'),
    ...(at < 2 ? additions(text, 'fault') : []),
    ...choicesAt(text, phrasesIn(text)[1]!.from),
  ]);
  const [missing, pressed] = [new Set(meanings.values()), new Set<string>()];
  const seen = new Set<string>();
  const blankSeen = (line: string) => (seen.size < seen.add(line).size ? line : ' '.repeat(line.length));
  for (const { text } of queue)
    for (const { role, tokens } of phrasesIn(text.replace(/.+/g, blankSeen))) {
      const forms = tables[role] ?? [];
      const words = role === 'claim' ? withoutArticles(tokens).slice(1) : tokens;
      const form = forms.find((other) => matchAny([other], words));
      if (!form) continue;
      missing.delete(meanings.get(form)!);
      // To save time, a form is pressed once, and only if that may lead to a missing one. Payments allow fewer, so they count apart.
      const leads = forms.filter((other) => familyOf(other) === familyOf(form) || form.pattern.includes('ttl'));
      const key = `${form.pattern} ${text.includes('pays')}`;
      if (pressed.has(key) || !leads.some((other) => missing.has(meanings.get(other)!))) continue;
      pressed.add(key);
      queue.push(...choicesAt(text, words.find((word) => !['the', 'server'].includes(word.text))!.from));
    }
  expect([...missing]).toEqual([]);
});

test('every counter is offered, except for two leaders, which no service has', { timeout: 120_000 }, () => {
  const texts = [
    ...starts.map(({ text }) => text),
    'ana reads the stock, writes the stock',
    'ana takes /gpu\n/gpu has 2 permits',
  ];
  const claims = texts
    .flatMap((text) => additions(text, 'expect'))
    .map(({ text }) => parseText(text).script.expects[0]!.claim);
  expect(new Set(claims.flatMap((claim) => ('counter' in claim ? [claim.counter] : [])))).toEqual(
    new Set(counters.filter(({ id }) => id !== 'leader')),
  );
});
