import type { KeptCounterexample } from '../../../core/authoring/design/search/replay.ts';
import { designIn } from '../../address/design-link.ts';
import { type EditorDraft, Drafts } from '../../drafts/drafts.ts';
import { OpenDraft } from '../../drafts/open-draft.ts';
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
  readonly #openDraft = new OpenDraft(this.drafts, '');
  /** The code of the designs that were open before, which Undo can bring back. */
  // eslint-disable-next-line svelte/prefer-svelte-reactivity -- nothing is rendered from it
  readonly #left = new Set<string>();

  /** A paste over the whole code starts another draft, but it may be a fix, so it still faces the last counterexample. */
  edit(code: string, isWholesale: boolean): void {
    const isOther = this.#left.has(code);
    if (isOther) {
      this.counterexample = undefined;
      this.#leaveFor(code);
    }
    this.code = code;
    this.linkProblem = '';
    this.#openDraft.edit(code, isWholesale);
    const { draft } = this.#openDraft;
    const example = draft ? undefined : [...examples].find(([, other]) => other === code)?.[0];
    // The address no longer has a link's code, so that becomes a draft.
    const choice = example === undefined ? { draft: (draft ?? this.#openDraft.save()).id } : { example };
    if (!isOther && draft && this.choice.draft === draft.id && location.hash === '') return;
    this.choice = choice;
    this.#saveVisit(addressOf(choice));
  }

  startBlank(): void {
    this.choose({ draft: this.drafts.save('').id });
  }

  deleteDraft(): void {
    this.#openDraft.remove();
    this.startBlank();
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
    // The editor does the same, and offsets must agree with it.
    const shown = code.replace(/\r\n?/g, '\n');
    this.#leaveFor(shown);
    this.code = shown;
    this.choice = choice;
    this.#openDraft.open(shown, draft);
  }

  #leaveFor(code: string): void {
    if (this.code.trim() !== '') this.#left.add(this.code);
    this.#left.delete(code);
    this.edition++;
  }
}

function addressOf({ example }: DesignChoice): string {
  return location.pathname + location.search + (example === undefined ? '' : `#example=${example}`);
}
