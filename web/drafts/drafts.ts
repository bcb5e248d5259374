/**
 * How every editor keeps what a reader types. Each draft has its own key, `EDITOR:ID`, so that tabs don't overwrite each
 * other. The value is the draft's time, a newline and its text.
 */
import { readStored, removeStored } from '../storage/storage.ts';
import { OwnWork } from './own-work.ts';

export interface EditorDraft {
  id: string;
  savedMs: number;
  text: string;
}

export class Drafts {
  readonly #work: OwnWork;

  /** @param editor begins the keys, so it is a stored name. */
  constructor(editor: string) {
    this.#work = new OwnWork(`${editor}:`, (value) => /\n\s*\S/.test(value));
  }

  /** Whether the browser's storage has refused a draft. */
  get hasUnsaved(): boolean {
    return this.#work.hasUnsaved;
  }

  read(id: string): EditorDraft | undefined {
    const [, time, text] = /^(\d{1,15})\n(.*)$/s.exec(this.#work.read(id) ?? '') ?? [];
    return text === undefined ? undefined : { id, savedMs: Number(time), text };
  }

  /** @returns the latest first. An emptied draft is left out, unless it is the open one. */
  list(openId?: string): EditorDraft[] {
    return this.#work
      .ids()
      .flatMap((id) => this.read(id) ?? [])
      .filter(({ id, text }) => id === openId || text.trim() !== '')
      .sort((a, b) => b.savedMs - a.savedMs);
  }

  withText(text: string): EditorDraft | undefined {
    return this.list().find((draft) => draft.text === text);
  }

  /** Replaces the earlier version, unless another tab has changed that since. Without one, it starts a new draft. */
  save(text: string, earlier?: EditorDraft): EditorDraft {
    const isUnchanged = earlier !== undefined && this.#holds(earlier);
    const isOvertaken = isUnchanged && this.#work.isOvertaken(earlier.id);
    if (isOvertaken) this.#work.remove(earlier.id);
    return this.#write({ id: isUnchanged && !isOvertaken ? earlier.id : newId(), savedMs: Date.now(), text });
  }

  /** Deletes a draft, unless another tab has changed it since. */
  remove(draft: EditorDraft): void {
    if (this.#holds(draft)) this.#work.remove(draft.id);
  }

  /**
   * Turns the texts under a key of an earlier release into drafts. That key is removed only once they are all stored.
   *
   * @param textsIn returns the latest first.
   */
  migrate(key: string, textsIn: (stored: string) => string[]): void {
    const stored = readStored(key);
    if (stored === null) return;
    const nowMs = Date.now();
    for (const [at, text] of textsIn(stored).entries())
      if (!this.withText(text)) this.#write({ id: newId(), savedMs: nowMs - at, text });
    if (!this.hasUnsaved) removeStored(key);
  }

  #holds({ id, text }: EditorDraft): boolean {
    return this.read(id)?.text === text;
  }

  #write(draft: EditorDraft): EditorDraft {
    this.#work.write(draft.id, `${draft.savedMs}\n${draft.text}`);
    return draft;
  }
}

const newId = (): string => Math.random().toString(36).slice(2);
