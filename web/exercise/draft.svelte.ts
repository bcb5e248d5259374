import type { ProgramSource } from '../../core/trace/record.ts';
import type { ExerciseTask } from '../../lessons/kit/exercise/exercise.ts';
import { Drafts } from '../drafts/drafts.ts';
import { OpenDraft } from '../drafts/open-draft.ts';
import { readInTab, writeInTab } from '../storage/storage.ts';
import { preparedSources } from './outcome.ts';

export const isSameSource = (a: ProgramSource, b: ProgramSource): boolean => a.code === b.code && a.store === b.store;

/** `code=…&store=…`, for links and for storage. */
export const encodeSource = (source: ProgramSource): string => new URLSearchParams({ ...source }).toString();

export function decodeSource(text: string, start: ProgramSource): ProgramSource | undefined {
  const { code, store = start.store } = Object.fromEntries(new URLSearchParams(text));
  return code === undefined ? undefined : { code, ...(start.store !== undefined && { store }) };
}

/** The code in an exercise's editors. A press, a link or a paste over all of it never overwrites typed code, which stays a draft. */
export function createDraft(task: ExerciseTask) {
  const key = `code:${task.id}`;
  const drafts = new Drafts(key);
  drafts.migrate(key, (stored) => stored.split('\n'));
  const indexOf = (code: ProgramSource) => preparedSources(task).findIndex((other) => isSameSource(other, code));
  const sourceIn = (text = '') => decodeSource(text, task.start) ?? task.start;
  const ownDrafts = () => drafts.list().filter(({ text }) => indexOf(sourceIn(text)) < 0);
  const draftOf = (code: ProgramSource) => ownDrafts().find(({ text }) => isSameSource(sourceIn(text), code));

  const opened = sourceIn(readInTab(key) ?? drafts.list()[0]?.text);
  let source = $state.raw(opened);
  const openDraft = new OpenDraft(drafts, '');
  openDraft.open(encodeSource(opened), draftOf(opened));
  const preparedAt = $derived(indexOf(source));
  const canRestore = $derived.by(() => {
    // Storage isn't reactive, so this must depend on the source even while there is no draft.
    const shown = source;
    return ownDrafts().some(({ text }) => !isSameSource(sourceIn(text), shown));
  });

  function show(next: ProgramSource): void {
    source = next;
    writeInTab(key, encodeSource(next));
  }

  return {
    get source() {
      return source;
    },
    /** Its index in `preparedSources`, or -1 for the reader's own code. */
    get preparedAt() {
      return preparedAt;
    },
    get canRestore() {
      return canRestore;
    },
    get isUnsaved() {
      return drafts.hasUnsaved;
    },
    type(part: keyof ProgramSource, text: string): void {
      const next = { ...source, [part]: text };
      openDraft.edit(encodeSource(next), false);
      show(next);
    },
    replace(next: ProgramSource): void {
      openDraft.open(encodeSource(next), draftOf(next));
      // Saving a draft again makes it the latest, which is the first to be restored.
      if (indexOf(next) < 0) openDraft.save();
      show(next);
    },
    /** Goes through the drafts from the latest to the oldest, and then starts again. */
    restore(): void {
      const all = ownDrafts();
      const after = all.findIndex(({ id }) => id === openDraft.draft?.id) + 1;
      const next = [...all.slice(after), ...all].find(({ text }) => !isSameSource(sourceIn(text), source));
      if (!next) return;
      openDraft.open(encodeSource(sourceIn(next.text)), next);
      show(sourceIn(next.text));
    },
  };
}
