<!-- The debugger for the reader’s text. A fault adds its sentence to the text. -->
<script lang="ts">
  import { onDestroy, tick, untrack } from 'svelte';
  import type { Decision } from '../../../core/simulator/scenario/decision.ts';
  import type { TextPlace } from '../../address/text-link.ts';
  import Debugger from '../../debugger/Debugger.svelte';
  import { Debugging } from '../../debugger/debugging.svelte.ts';
  import { placeAfterEdit, placeAfterFault } from '../../debugger/keep-place.ts';
  import { askOnce, createWorker, failureMessage } from '../../worker.ts';
  import type { StageRequest, StageReply } from './stage.worker.ts';
  import type { StagedText } from './staged-text.ts';

  interface Props {
    /** The last text that ran. */
    text: string;
    /** Whether that is still the text in the field. */
    isCurrent: boolean;
    /** Follows the cursor. Set it to move the cursor. */
    place: TextPlace;
    onput: (text: string) => void;
  }
  let { text, isCurrent, place = $bindable(), onput }: Props = $props();

  const worker = createWorker<StageRequest, StageReply>(
    () => new Worker(new URL('./stage.worker.ts', import.meta.url), { type: 'module' }),
  );
  let staged = $state.raw<StagedText>();
  let problem = $state('');
  let view = $state<ReturnType<typeof Debugger>>();
  /** The text that the last fault made. */
  let textWithFault: string | undefined;
  /** The place that the page was last told, or that the cursor has been moved to. */
  let reached = $state.raw<TextPlace>();
  const debugging = new Debugging(() => staged);
  const { cursor } = debugging;
  const isReady = $derived(isCurrent && staged?.text === text);
  const hasArrived = $derived(isReady && place === reached);

  onDestroy(worker.stop);
  $effect(() => void request({ text }).then(replace));
  $effect(() => {
    const wanted = place;
    if (isReady && wanted !== reached) untrack(() => void moveTo(wanted));
  });
  $effect(() => {
    if (hasArrived) place = reached = cursor.now;
  });

  function request(job: StageRequest): Promise<StageReply> {
    problem = '';
    return askOnce(worker, job).catch((error: unknown) => {
      problem = `The steps can’t be shown: ${failureMessage(error)}.`;
      return {};
    });
  }

  function replace({ staged: next }: StageReply): void {
    if (!next) return;
    const keepPlace = next.text === textWithFault ? placeAfterFault : placeAfterEdit;
    const position = staged && keepPlace(staged.stage, cursor.position, next.stage);
    [staged, textWithFault] = [next, undefined];
    if (position) cursor.restAt(position);
  }

  async function moveTo(wanted: TextPlace): Promise<void> {
    if ('step' in wanted) {
      const { instant } = await request({ text, releasedStep: wanted.step });
      if (place === wanted && !problem) place = instant ?? { goal: 'start' };
      return;
    }
    reached = wanted;
    if ('atMs' in wanted) return cursor.seek(wanted.atMs, wanted.seq);
    cursor.go(wanted.goal === 'start' ? 0 : (staged!.failingStep ?? Infinity));
    await tick();
    // After a press on a button, the keys step at once. A reader who is typing keeps the focus.
    if (!document.activeElement?.matches('button')) return;
    view?.focus();
    document.activeElement.closest('figure')?.scrollIntoView({ block: 'nearest' });
  }

  async function apply([decision]: Decision[]): Promise<void> {
    ({ textWithFault } = await request({ text, decision: decision! }));
    if (textWithFault === undefined) problem ||= 'No sentence can add that fault to this scenario.';
    else if (isReady) onput(textWithFault);
  }
</script>

<div class="stack" aria-busy={!hasArrived && !problem}>
  {#if staged && !('step' in place)}
    {@const canBreak = isReady && staged.faults.targets.length > 0}
    <Debugger bind:this={view} {debugging} faults={canBreak ? { ...staged.faults, apply } : undefined}>
      <p class="muted">Press a card or a message to break it.</p>
    </Debugger>
  {/if}
  {#if problem}<p class="muted" role="alert">{problem}</p>{/if}
</div>

<style>
  div {
    height: 100%;
  }
  .muted {
    font-size: 14px;
  }
  @media (max-width: 1250px) {
    .muted {
      order: 1;
    }
  }
</style>
