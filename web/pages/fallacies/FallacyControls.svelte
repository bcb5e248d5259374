<!-- The switch or slider that makes a fallacy false, and the choice of fixes. -->
<script lang="ts">
  import type { Fallacy } from '../../../lessons/extras/fallacies.ts';

  interface Props {
    fallacy: Fallacy;
    position: number;
    fix: string | undefined;
    offersFixes: boolean;
    /** Whether a fix was good at this position. Undefined if the reader hasn't seen that run. */
    resultOf: (fix: string | undefined) => boolean | undefined;
    onmove: (position: number, control: 'switch' | 'slider') => void;
    onfix: (fix: string | undefined) => void;
  }
  const { fallacy, position, fix, offersFixes, resultOf, onmove, onfix }: Props = $props();
  const { id, fault, levels, formatLevel, fixes } = $derived(fallacy);
  const options = $derived([{ id: undefined, label: 'As written' }, ...fixes]);
</script>

<div class="step" class:next={!offersFixes}>
  <span class="name">Break it</span>
  {#if formatLevel}
    {@const value = formatLevel(levels[position]!)}
    <div class="slider">
      <label for="{id}-level">{fault}</label>
      <b aria-hidden="true">{value}</b>
      <input
        id="{id}-level"
        type="range"
        autocomplete="off"
        max={levels.length - 1}
        value={position}
        aria-valuetext={value}
        oninput={({ currentTarget }) => onmove(currentTarget.valueAsNumber, 'slider')}
      />
    </div>
  {:else}
    <label class="row switch">
      <input
        id="{id}-level"
        type="checkbox"
        role="switch"
        autocomplete="off"
        checked={position > 0}
        onchange={({ currentTarget }) => onmove(Number(currentTarget.checked), 'switch')}
      />
      {fault}
    </label>
  {/if}
</div>
<div class="step" class:next={offersFixes}>
  <span class="name" id="{id}-fixes">Fix it</span>
  {#if offersFixes}
    <div class="fixes" role="radiogroup" aria-labelledby="{id}-fixes">
      {#each options as option (option.id)}
        {@const isGood = resultOf(option.id)}
        <label class="row">
          <input type="radio" name="{id}-fix" checked={option.id === fix} onchange={() => onfix(option.id)} />
          <span>{option.label}</span>
          {#if isGood !== undefined}
            <b role="img" aria-label={isGood ? 'works' : 'does harm'} data-mark={isGood ? 'holds' : 'harm'}>
              {isGood ? '✓' : '✗'}
            </b>
          {/if}
        </label>
      {/each}
    </div>
  {:else}
    <p class="fixes later">Two fixes to try, once you’ve broken it.</p>
  {/if}
</div>

<style>
  .step {
    display: grid;
    grid-template-columns: 76px minmax(0, 1fr);
    margin-top: 6px;
    font: 16px/1.2 var(--sans);
  }
  .name {
    color: var(--soft);
    font-weight: 700;
    line-height: 44px;
  }
  .next .name {
    color: var(--calls-ink);
  }
  .switch {
    gap: 10px;
    width: fit-content;
    margin-left: -6px;
    padding-inline: 6px;
    font-weight: 600;
    cursor: pointer;
  }
  /* The border is transparent, and makes the target taller than the track. */
  .switch input {
    flex: none;
    box-sizing: border-box;
    width: 42px;
    height: 44px;
    margin: 0;
    border-block: 10px solid transparent;
    border-radius: 12px / 22px;
    outline: 0;
    appearance: none;
    background: radial-gradient(circle, var(--ground) 8px, transparent 9px) left / 24px no-repeat padding-box
      var(--soft);
    cursor: pointer;
    forced-color-adjust: none;
  }
  .switch:has(:focus-visible) {
    border-radius: 9px;
    outline: 2px solid var(--calls);
  }
  .switch :checked {
    background-color: var(--calls);
    background-position: right;
  }
  .slider {
    display: grid;
    grid-template-columns: 1fr auto;
    padding-top: 12px;
    font-weight: 600;
  }
  .slider b {
    color: var(--calls-ink);
  }
  .slider input {
    grid-column: span 2;
    height: 40px;
    outline-offset: -4px;
    accent-color: var(--calls);
    cursor: pointer;
  }
  .fixes {
    display: grid;
    gap: 4px;
    min-height: 134px;
  }
  .later {
    padding-top: 12px;
    color: var(--soft);
  }
  .fixes label {
    gap: 10px;
    border: 1px solid var(--line);
    border-radius: 9px;
    padding: 0 12px;
    background: var(--panel);
    font-weight: 600;
    cursor: pointer;
  }
  .fixes label:has(:checked) {
    border-color: var(--ink);
  }
  .fixes input {
    margin: 0;
    accent-color: var(--ink);
  }
  .fixes b {
    margin-left: auto;
    color: var(--mark-ink);
  }
  @media (width <= 900px) {
    .step {
      grid-template-columns: 70px minmax(0, 1fr);
      margin-top: 0;
      font-size: 15px;
    }
    /* Side by side, so that the code, the figure and the fixes fit on one screen. */
    .step:has(.fixes) .name {
      display: none;
    }
    .slider {
      padding-top: 2px;
    }
    .fixes {
      grid-column: span 2;
      grid-template-columns: auto 1fr 1fr;
      min-height: 44px;
    }
    .later {
      display: flex;
      align-items: center;
      padding-top: 0;
    }
    .fixes label {
      position: relative;
      gap: 4px;
      padding: 4px 8px;
      font-size: 14px;
    }
    .fixes label:has(:checked) {
      box-shadow: inset 0 0 0 1px var(--ink);
    }
    .fixes label:has(:focus-visible) {
      outline: 2px solid var(--calls);
      outline-offset: 1px;
    }
    .fixes input {
      position: absolute;
      inset: 0;
      width: 100%;
      height: 100%;
      opacity: 0;
    }
  }
</style>
