import type { Drafts, EditorDraft } from './drafts.ts';

/**
 * Keeps the text in an editor as a draft. Only an edit of that text changes its draft: a text that takes its place, such as
 * an example, a link or a paste over all of it, leaves the draft as it is.
 */
export class OpenDraft {
  /** Undefined for an example or a link, until its first edit. */
  draft: EditorDraft | undefined;
  readonly #drafts: Drafts;
  #text: string;
  /** The texts that were open before, and whether each had a draft. Undo can bring one back, which is no edit of this one. */
  readonly #replaced = new Map<string, boolean>();

  constructor(drafts: Drafts, text: string) {
    this.#drafts = drafts;
    this.#text = text;
    this.draft = drafts.withText(text);
  }

  /** Another text takes the place of the open one. */
  open(text: string, draft: EditorDraft | undefined = this.#drafts.withText(text)): void {
    if (this.#text.trim() !== '') this.#replaced.set(this.#text, this.draft !== undefined);
    this.#replaced.delete(text);
    this.#text = text;
    this.draft = draft;
  }

  edit(text: string, isWholesale: boolean): void {
    if (text === this.#text) return;
    const hadDraft = this.#replaced.get(text);
    if (isWholesale || hadDraft !== undefined) this.open(text);
    this.#text = text;
    if (hadDraft !== false) this.save();
  }

  /** Makes the open text the latest draft. */
  save(): EditorDraft {
    return (this.draft = this.#drafts.save(this.#text, this.draft));
  }

  /** Deletes the open draft. The caller then opens another text. */
  remove(): void {
    if (this.draft) this.#drafts.remove(this.draft);
  }
}
