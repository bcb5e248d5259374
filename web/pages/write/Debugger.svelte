<!-- The stage of the reader’s text. Pressing a box or a message offers faults, and choosing one adds its sentence to the text. -->
<script lang="ts">
  import { onDestroy, tick, untrack } from 'svelte';
  import type { StagePosition } from '../../../core/frame/stage/playback.ts';
  import type { StageBox, StageMessage } from '../../../core/frame/stage/stage.ts';
  import type { FaultOffer } from '../../../core/language/offer-faults.ts';
  import { faultKinds, messageFaultKinds } from '../../../core/scenario/faults.ts';
  import { formatDuration } from '../../../core/text/duration.ts';
  import type { TextPlace } from '../../address/text-link.ts';
  import StagePlayer from '../../stage/StagePlayer.svelte';
  import { createStepper, focusStepButton, handleStepKey } from '../../stage/stepper.svelte.ts';
  import PressMenu, { type PressItem } from '../../views/what-if/PressMenu.svelte';
  import { ask, askOnce, createWorker, failureMessage } from '../../worker.ts';
  import { placeAfterEdit, placeAfterFault } from './keep-place.ts';
  import type { Pressed, StageRequest, StageReply } from './stage.worker.ts';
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

  interface Menu {
    anchor: HTMLElement;
    title: string;
    detail: string;
    pressed: Pressed;
    /** The participants of the pressed box. */
    targets: StagedText['targets'][string];
  }

  const worker = createWorker<StageRequest, StageReply>(
    () => new Worker(new URL('./stage.worker.ts', import.meta.url), { type: 'module' }),
  );
  let staged = $state.raw<StagedText>();
  let menu = $state.raw<Menu & { offers: FaultOffer[] }>();
  let failure = $state('');
  let root: HTMLElement;
  /** The text that the last press made. */
  let textWithFault: string | undefined;
  /** The place that the page was last told, or that the cursor has been moved to. */
  let reached = $state.raw<TextPlace>();
  const stepper = createStepper(() => staged!.stage);
  const isReady = $derived(staged?.text === text);

  onDestroy(worker.stop);
  $effect(() => void load(text));

  $effect(() => {
    const wanted = place;
    if (isReady && isCurrent && wanted !== reached) untrack(() => void moveTo(wanted));
  });
  const hasArrived = $derived(place === reached);
  $effect(() => {
    if (isReady && hasArrived) place = reached = stepper.now;
  });

  async function moveTo(wanted: TextPlace): Promise<void> {
    if ('step' in wanted) {
      try {
        const { instant } = await askOnce(worker, { text, releasedStep: wanted.step });
        if (place === wanted) place = instant ?? { goal: 'start' };
      } catch (error) {
        failure = failureMessage(error);
      }
      return;
    }
    if ('atMs' in wanted) stepper.seek(wanted.atMs, wanted.seq);
    else stepper.go(wanted.goal === 'start' ? 0 : (staged!.failingStep ?? Infinity));
    if ('goal' in wanted) void tick().then(takeFocus);
    reached = wanted;
  }

  async function load(source: string): Promise<void> {
    try {
      for await (const reply of ask(worker, { text: source })) if (reply.staged) replace(reply.staged);
      failure = '';
    } catch (error) {
      failure = failureMessage(error);
    }
  }

  function replace(next: StagedText): void {
    const keepPlace = next.text === textWithFault ? placeAfterFault : placeAfterEdit;
    const place: StagePosition | undefined = staged && keepPlace(staged.stage, stepper.position, next.stage);
    [staged, menu, textWithFault] = [next, undefined, undefined];
    if (!place) void tick().then(takeFocus);
    else if (place.atMs === undefined) stepper.go(place.step);
    else stepper.seek(place.atMs);
  }

  /** Only after a press on a button, so that the keys step at once. A reader who is typing keeps the focus. */
  function takeFocus(): void {
    if (!document.activeElement?.matches('button')) return;
    focusStepButton(root);
    root.closest('figure')?.scrollIntoView({ block: 'nearest' });
  }

  async function openMenu(next: Menu): Promise<void> {
    if (!isReady || !isCurrent) return;
    try {
      const { offers = [] } = await askOnce(worker, { text, pressed: next.pressed });
      menu = { ...next, offers };
    } catch (error) {
      failure = failureMessage(error);
    }
  }

  function pressBox({ id, name }: StageBox, anchor: HTMLElement): void {
    stepper.pause();
    const targets = staged!.targets[id]!;
    const pressed = { participant: targets[0]!.id, atMs: stepper.atMs };
    void openMenu({ anchor, title: name, detail: `at ${formatDuration(stepper.atMs)}`, pressed, targets });
  }

  function pressMessage({ label, name, sent }: StageMessage, anchor: HTMLElement): void {
    stepper.pause();
    const detail = `sent at ${formatDuration(sent.atMs)}`;
    void openMenu({ anchor, title: label, detail, pressed: { message: name! }, targets: [] });
  }

  function itemOf(offer: FaultOffer): PressItem {
    const { type, forMs } = offer;
    const duration = forMs === undefined ? undefined : formatDuration(forMs);
    const press = () => {
      textWithFault = offer.text;
      takeFocus();
      onput(offer.text);
    };
    if (type === 'drop' || type === 'delay')
      return { label: `${messageFaultKinds[type].menu} ${duration ?? ''}`.trim(), press };
    const [label, hint] = faultKinds[type].menu!.short!;
    return { label, hint: duration ? `for ${duration}` : hint, press };
  }

  function onkeydown(event: KeyboardEvent): void {
    if (staged && event.target === document.body && !root.closest('[inert]')) handleStepKey(event, stepper);
  }
</script>

<svelte:window {onkeydown} />

<div class="debugger stack" bind:this={root} aria-busy={!(isReady && hasArrived) && !failure}>
  {#if failure}
    <p role="alert">The steps can’t be shown: {failure}.</p>
  {:else if staged && !('step' in place)}
    {@const { stage, figure, targets } = staged}
    <StagePlayer
      {stage}
      {figure}
      {stepper}
      boxAction={{
        label: ({ id, name }) => (targets[id]?.length ? `${name}: add a fault` : undefined),
        press: pressBox,
      }}
      messageAction={{ label: 'drop or delay it', press: pressMessage }}
    />
    <p class="muted no-print">Press a card or a message to break something.</p>
  {/if}
</div>
{#if menu}
  {@const { anchor, title, detail, targets, offers } = menu}
  <PressMenu {anchor} {title} {detail} items={offers.map(itemOf)} onclose={() => (menu = undefined)}>
    {#if targets.length > 1}
      <select
        aria-label="Which one"
        onchange={({ currentTarget }) =>
          openMenu({ ...menu!, pressed: { participant: currentTarget.value, atMs: stepper.atMs } })}
      >
        {#each targets as { id, name } (id)}<option value={id}>{name}</option>{/each}
      </select>
    {/if}
    {#if offers.length === 0}<p class="none">No sentence can add a fault here.</p>{/if}
  </PressMenu>
{/if}

<style>
  .debugger {
    height: 100%;
  }
  .muted {
    flex: none;
    margin-top: 4px;
    font-size: 14px;
  }
  select {
    width: 100%;
    height: 40px;
    margin-bottom: 4px;
    padding: 0 8px;
    border: 1px solid var(--line);
    border-radius: 8px;
    background: var(--panel);
    color: inherit;
    font: inherit;
  }
  .none {
    margin-bottom: 8px;
  }
</style>
