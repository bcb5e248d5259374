<!-- The figure of a “your turn” beat, with its offers and handles. -->
<script lang="ts">
  import { onMount, tick } from 'svelte';
  import { formatDuration } from '../../../core/text/duration.ts';
  import type { Offer } from '../../../lessons/kit/story/story.ts';
  import Figure from '../../figure/Figure.svelte';
  import { settingText } from '../../views/knobs/knob-text.ts';
  import FixChooser from './FixChooser.svelte';
  import OfferMenu from './OfferMenu.svelte';
  import { afterLane, atArrow, placeButtons } from './button-position.ts';
  import type { TurnState } from './trial.svelte.ts';

  const { trial }: { trial: TurnState } = $props();
  const { edits, runner } = $derived(trial);
  const { offers } = $derived(trial.turn);
  const figure = $derived(runner.reply?.figure);
  const beside = $derived(figure && trial.firstFigure && { ...trial.firstFigure, endMs: figure.endMs });
  let view = $state<ReturnType<typeof Figure>>();
  let container: HTMLElement;
  onMount(() => trial.open());

  const grips = $derived(
    edits.handles.map((grip, _, all) => {
      const label = formatDuration(grip.valueMs);
      const named = all.length > 1 ? { named: settingText(grip.label, label) } : {};
      return { ...grip, id: grip.knob, name: grip.label, label, ...named };
    }),
  );

  /** Moves the focus to the handle that an offer adds. */
  async function press(offer: Offer): Promise<void> {
    trial.press(offer);
    await tick();
    if (edits.taken.includes(offer) && offer.grips.length > 0)
      [...container.querySelectorAll<SVGElement>('[role=slider]')].at(-1)?.focus();
  }

  const layout = $derived(view?.layout());
  /** On a phone, they all go below the figure. */
  const buttons = $derived.by(() => {
    if (!layout || !figure) return [];
    const { sheet, zoom } = layout;
    const wanted = sheet.plan.places.flatMap((place) => {
      const { lane } = place;
      const here = offers.filter((offer) => offer.lane === lane.id);
      const hasHandle = grips.some((grip) => grip.lane === lane.id);
      // An offer whose handle is already shown needs no button.
      if (here.length === 0 || (here.length === 1 && here[0]!.grips.length > 0 && hasHandle)) return [];
      const words = here.length === 1 ? here[0]!.words : `Change ${lane.name}`;
      const named = here.length === 1 ? here[0]!.arrow : undefined;
      const arrow = named && atArrow(sheet.plan, figure.arrows, named);
      const near = arrow ?? afterLane(sheet.plan, place, words);
      return [{ lane, words, offers: here, isHeld: hasHandle || arrow !== undefined, near }];
    });
    return placeButtons(sheet, wanted).map(({ box, ...button }) => {
      const middle = box.y + box.height / 2;
      const isHeld = button.isHeld || Math.abs(middle - button.near[1]) > 1;
      return { ...button, isHeld, left: box.x * zoom, top: middle * zoom };
    });
  });
</script>

{#if trial.fixes}<FixChooser fixes={trial.fixes} bind:id={() => trial.variant, (id) => trial.attack(id)} />{/if}
<div class="trial stack" class:busy={runner.isRunning && figure !== undefined} bind:this={container}>
  {#if figure}
    <Figure
      bind:this={view}
      {figure}
      {beside}
      title="The run as you left it"
      {grips}
      ondrag={trial.moveTo}
      onrest={trial.letGo}
    />
    <div class="hands" class:below={!layout?.sheet.plan.isWide}>
      {#each buttons as { lane, offers: here, isHeld, left, top } (lane.id)}
        <div class="hand row" class:held={isHeld} style:--left="{left}px" style:--top="{top}px">
          <OfferMenu
            name={lane.name}
            offers={here}
            taken={edits.taken}
            isOnly={offers.length === 1 && grips.length === 0}
            onpress={press}
          />
        </div>
      {/each}
    </div>
  {:else if !runner.failure}
    <p class="quiet">Running it …</p>
  {/if}
</div>

<style>
  .trial {
    position: relative;
    flex: 1;
  }
  /* Only a run that takes long gets this far. */
  .busy {
    opacity: 0.45;
    transition: opacity 0.2s 0.4s;
    cursor: progress;
  }
  .hand {
    position: absolute;
    top: var(--top);
    inset-inline: 0;
    min-height: 44px;
    translate: 0 -50%;
    pointer-events: none;
  }
  .below {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    gap: 0 6px;
  }
  .below .hand {
    position: relative;
    top: 0;
    min-height: 40px;
    translate: none;
  }
  .below .hand::before {
    display: none;
  }
  /* Shrinks if the offer wouldn't fit beside the lane. */
  .hand::before {
    content: '';
    flex: 0 1 var(--left);
  }
  /* Don't cover other handles and buttons at the same height. */
  .held {
    z-index: 1;
  }
  .held :global(button::after) {
    display: none;
  }
  .hand:focus-within {
    z-index: 2;
  }
</style>
