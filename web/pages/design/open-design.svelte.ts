import type { KeptCounterexample } from '../../../core/authoring/design/search/replay.ts';
import { designIn } from '../../address/design-link.ts';
import { type EditorDraft, Drafts } from '../../drafts/drafts.ts';
import { examples } from './examples.ts';

/** What an entry of the browser's history shows, unless its address has a design or an example. */
export interface DesignChoice {
  example?: string | undefined;
  draft?: string | undefined;
}

/** An entry of the browser's history. It can outlive a release, so rename `counterexample` if its shape changes. */
type DesignVisit = DesignChoice & { counterexample?: KeptCounterexample | undefined };

/** The code in the editor. Examples and links never overwrite anything: the first edit turns them into a new draft. */
export class OpenDesign {
  readonly drafts = new Drafts('design');
  code = $state('');
  /** Empty for a link's code. */
  choice = $state.raw<DesignChoice>({});
  /** Changes whenever another design is opened. */
  edition = $state(0);
  linkProblem = $state('');
  /** The last one that broke this design, or an earlier version of it. It survives a reload. */
  counterexample: KeptCounterexample | undefined;
  #draft: EditorDraft | undefined;
  /** The designs that were open before, by their code. */
  // eslint-disable-next-line svelte/prefer-svelte-reactivity -- nothing is rendered from it
  readonly #left = new Map<string, { choice: DesignChoice; draft: EditorDraft | undefined }>();

  edit(code: string): void {
    this.code = code;
    this.linkProblem = '';
    this.#draft = this.drafts.save(code, this.#draft);
    if (this.choice.draft === this.#draft.id && location.hash === '') return;
    this.choice = { draft: this.#draft.id };
    this.#saveVisit(addressOf(this.choice));
  }

  /** For code that Undo or Redo brings back. If it is another design's, it must not overwrite the open draft. */
  reopen(code: string): void {
    const left = this.#left.get(code);
    if (!left) return this.edit(code);
    this.counterexample = undefined;
    this.linkProblem = '';
    this.#show(code, left.choice, left.draft);
    this.#saveVisit(addressOf(left.choice));
    // The address no longer has a link's code, so that becomes a draft.
    if (left.choice.example === undefined) this.edit(code);
  }

  keep(counterexample: KeptCounterexample): void {
    this.counterexample = counterexample;
    this.#saveVisit();
  }

  choose(choice: DesignChoice): void {
    history.pushState(choice, '', addressOf(choice));
    void this.followAddress();
  }

  async followAddress(): Promise<void> {
    const { hash } = location;
    const linked = await designIn(hash);
    if (hash !== location.hash) return;
    const example = /[#&]example=([\w.-]+)/.exec(hash)?.[1];
    this.linkProblem = linked && 'problem' in linked ? linked.problem : '';
    if (example !== undefined && !examples.has(example))
      this.linkProblem = 'This link’s example doesn’t exist. Choose one from the list.';
    const visit = (history.state as DesignVisit | null) ?? {};
    this.counterexample = visit.counterexample;
    if (linked && 'code' in linked) this.#show(linked.code, {});
    else this.#open(example === undefined ? visit : { example });
    this.#saveVisit();
  }

  #saveVisit(address?: string): void {
    history.replaceState({ ...this.choice, counterexample: this.counterexample } satisfies DesignVisit, '', address);
  }

  /** Falls back on the latest draft, and then on the first example. */
  #open({ example = '', draft: id = '' }: DesignChoice): void {
    const code = examples.get(example);
    const draft = this.drafts.read(id) ?? this.drafts.list()[0];
    if (code !== undefined) this.#show(code, { example });
    else if (draft) this.#show(draft.text, { draft: draft.id }, draft);
    else this.#open({ example: [...examples.keys()][0] });
  }

  #show(code: string, choice: DesignChoice, draft?: EditorDraft): void {
    if (this.edition > 0) this.#left.set(this.code, { choice: this.choice, draft: this.#draft });
    // The editor does the same, and offsets must agree with it.
    this.code = code.replace(/\r\n?/g, '\n');
    this.choice = choice;
    this.#draft = draft;
    this.edition++;
  }
}

function addressOf({ example }: DesignChoice): string {
  return location.pathname + location.search + (example === undefined ? '' : `#example=${example}`);
}
