/** Generated edits in two tabs, with reloads and a storage that fills up, look for a text that is lost. */
import fc from 'fast-check';
import { afterEach, expect, test, vi } from 'vitest';
import { sampled } from '../../e2e/suite/sampled.ts';
import { isWholesale } from '../editor/text-edit.ts';
import { Drafts } from './drafts.ts';
import { OpenDraft } from './open-draft.ts';

afterEach(() => void vi.unstubAllGlobals());

const examples = ['ana takes /lock\nexpect no late write', 'web calls payments\nkill payments for 5 s', ''];

/** The browser's side. Like a real storage that is full, it still takes a value that is no longer than the one it replaces. */
function createStorage(isFull: () => boolean): Storage {
  const methods = {
    getItem: (key: string): string | null => items[key] ?? null,
    removeItem: (key: string): void => void Reflect.deleteProperty(items, key),
    setItem(key: string, value: string): void {
      if (isFull() && value.length > (items[key]?.length ?? 0)) throw new Error('The quota has been exceeded.');
      items[key] = value;
    },
  };
  const items = Object.create(methods) as Record<string, string>;
  return items as unknown as Storage;
}

/** A step of the editor's history: a text, and whether the next one is an edit of it. */
interface Step {
  text: string;
  isEdited: boolean;
}

class Tab {
  text = examples[0]!;
  drafts!: Drafts;
  openDraft!: OpenDraft;
  history: Step[] = [];
  readonly #session = createStorage(() => false);
  #page = new EventTarget();

  focus(): void {
    vi.stubGlobal('sessionStorage', this.#session);
    vi.stubGlobal('addEventListener', this.#page.addEventListener.bind(this.#page));
  }

  load(): void {
    this.#page = new EventTarget();
    this.focus();
    this.drafts = new Drafts('text');
    this.openDraft = new OpenDraft(this.drafts, this.text);
    this.history = [];
  }

  asksBeforeLeaving(): boolean {
    return !this.#page.dispatchEvent(new Event('beforeunload', { cancelable: true }));
  }
}

const actions = [
  ...['type', 'type', 'type', 'backspace', 'undo', 'undo'],
  ...['paste over all', 'paste a similar text', 'paste over most', 'type over all', 'cut all', 'accept a rewrite'],
  ...['open an example', 'open a draft', 'delete', 'reload', 'fill the storage', 'make room'],
] as const;
const step = fc.record({ action: fc.constantFrom(...actions), tab: fc.nat(1), choice: fc.nat(5) });

class Browser {
  isFull = false;
  readonly tabs = [new Tab(), new Tab()];
  /** What the reader has typed, and has neither edited further nor deleted. */
  readonly owed = new Set<string>();
  #words = 0;

  constructor() {
    vi.stubGlobal(
      'localStorage',
      createStorage(() => this.isFull),
    );
    for (const tab of this.tabs) tab.load();
  }

  act(action: (typeof actions)[number], tab: Tab, choice: number): void {
    const { text } = tab;
    const word = `word${++this.#words}`;
    const other = `${word}a ${word}b\n${word}c`;
    const most = Math.ceil(0.7 * text.length);
    tab.focus();
    if (action === 'type') this.#edit(tab, `${text} ${word}`);
    else if (action === 'backspace') this.#edit(tab, text.slice(0, -1));
    else if (action === 'paste over all') this.#replace(tab, other, text.length);
    else if (action === 'paste a similar text') this.#replace(tab, `${text.trim().slice(0, -1)}-${word}`, text.length);
    else if (action === 'paste over most') this.#replace(tab, other + text.slice(most), most);
    else if (action === 'type over all') this.#replace(tab, 'x', text.length);
    else if (action === 'cut all') this.#replace(tab, '', text.length);
    else if (action === 'accept a rewrite') this.#replace(tab, `#${this.#words}!`, 0);
    else if (action === 'open an example') this.#open(tab, examples[choice % examples.length]!);
    else if (action === 'open a draft') this.#open(tab, tab.drafts.list()[choice]?.text ?? text);
    else if (action === 'undo') this.#undo(tab);
    else if (action === 'reload') tab.load();
    else if (action === 'delete') {
      tab.openDraft.remove();
      this.owed.delete(text);
      this.#open(tab, '');
    } else this.isFull = action === 'fill the storage';
  }

  #edit(tab: Tab, next: string): void {
    this.owed.delete(tab.text);
    this.#replace(tab, next, 0, true);
  }

  #replace(tab: Tab, next: string, selectedCharacters: number, isEdited = false): void {
    if (next === tab.text) return;
    tab.history.push({ text: tab.text, isEdited });
    this.#input(tab, next, selectedCharacters);
  }

  #undo(tab: Tab): void {
    const last = tab.history.pop();
    if (last?.isEdited) this.owed.delete(tab.text);
    if (last) this.#input(tab, last.text, 0);
  }

  #input(tab: Tab, next: string, selectedCharacters: number): void {
    tab.openDraft.edit(next, isWholesale(tab.text, next, selectedCharacters));
    tab.text = next;
    if (next.includes('word')) this.owed.add(next);
  }

  #open(tab: Tab, next: string): void {
    if (next === tab.text) return;
    tab.history.push({ text: tab.text, isEdited: false });
    tab.openDraft.open((tab.text = next));
  }
}

const storedTexts = (): string[] => Object.values(localStorage).map((value: string) => value.replace(/^\d+\n/, ''));

test('whatever was typed is stored, or is in a tab that warns and asks before it closes', () => {
  const property = fc.property(fc.array(step, { minLength: 1, maxLength: 40, size: 'max' }), (steps) => {
    const browser = new Browser();
    for (const { action, tab, choice } of steps) {
      browser.act(action, browser.tabs[tab]!, choice);
      const warning = browser.tabs.filter((each) => each.drafts.hasUnsaved && each.asksBeforeLeaving());
      const kept = [...storedTexts(), ...warning.flatMap(({ drafts }) => drafts.list().map(({ text }) => text))];
      expect([...browser.owed].filter((text) => !kept.includes(text))).toEqual([]);
    }
  });
  fc.assert(property, { numRuns: sampled(1000, 300) });
});

test('typing and Backspace keep one draft, and Undo after a paste adds no third', () => {
  const browser = new Browser();
  const [tab] = browser.tabs as [Tab];
  for (const action of ['type', 'type', 'backspace', 'type', 'undo'] as const) browser.act(action, tab, 0);
  expect(storedTexts()).toEqual([tab.text]);
  for (const action of ['paste a similar text', 'undo', 'type'] as const) browser.act(action, tab, 0);
  expect(storedTexts()).toHaveLength(2);
});

test('a refused draft is stored once there is room, and the warning goes', () => {
  const browser = new Browser();
  const [tab] = browser.tabs as [Tab];
  for (const action of ['fill the storage', 'type', 'make room', 'reload'] as const) browser.act(action, tab, 0);
  expect([storedTexts(), tab.drafts.hasUnsaved, tab.asksBeforeLeaving()]).toEqual([[tab.text], false, false]);
});

test.each([
  ['a new indentation', 'if (a) {\nb();\n}', '  if (a) {\n  b();\n  }'],
  ['two changed numbers', '2 s: pause ana for 20 s\nshow 30 s', '3 s: pause ana for 20 s\nshow 31 s'],
  ['a completion', 'ana ta', 'ana takes /lock'],
  ['Backspace on the last character', 'a', ''],
])('%s is an edit of the same text', (_what, before, after) => {
  expect(isWholesale(before, after)).toBe(false);
});
