import { expect, test } from 'vitest';
import { drive } from '../fixtures/drive.ts';
import { clerkMachine } from './clerk.ts';

const bo = () => drive(clerkMachine, { corrects: 'typo', looksMs: 500 });
const enter = { type: 'enter', id: 'fix' };
const saves = (replaces: number) => [{ type: 'save', id: 'fix', replaces }];

test('a save names the version that was on the screen', () => {
  expect(bo().hear(enter).effects()).toEqual(saves(0));
  expect(bo().hear({ type: 'shown', id: 'typo', version: 1 }).hear(enter).effects()).toEqual(saves(1));
});

test('after a conflict it is saved again, but only over what it was meant to correct', () => {
  const refused = (id: string) => bo().hear(enter).hear({ type: 'conflict', id, version: 3 });
  expect(refused('typo').wait('look').effects()).toEqual(saves(3));
  expect(refused('another address').state()).toBe('refused');
});
