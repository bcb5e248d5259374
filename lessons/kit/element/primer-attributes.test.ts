import { expect, test } from 'vitest';
import breakers from '../../how-breakers-work/primer.ts';
import { requestedBeat } from './primer-attributes.ts';

const requested = (attributes: Record<string, string>) =>
  requestedBeat((name) => attributes[name] ?? null, breakers, [{ id: 'hang' }, { id: 'recover', was: ['trial'] }]);

test('an element opens a play as a link does', () => {
  const { query } = requested({ beat: 'recover', at: '9s', do: 'service=2@5000 service=0@8000' });
  expect(Object.fromEntries(new URLSearchParams(query))).toEqual({ at: '9000', do: 'service=2@5000;service=0@8000' });
});

test('a former id opens the beat that has replaced it', () => {
  expect(requested({ beat: 'trial', at: '9s' })).toEqual({ beat: 'recover', query: 'at=9000' });
});

test.each([
  [{ beat: '4' }, /no beat "4".*hang, recover/],
  [{ seed: '3' }, /takes no "seed"/],
  [{ at: '3s' }, /need a beat/],
  [{ beat: 'hang', at: 'soon' }, /takes a time/],
  [{ beat: 'hang', at: '9999s' }, /at most/],
  [{ beat: 'hang', do: 'traffic=8@5000' }, /isn’t an action/],
])('%j is refused', (attributes, message) => {
  expect(() => requested(attributes)).toThrow(message);
});
