<!-- The player's settings, as sliders or radio buttons. A drag is one move. -->
<script lang="ts">
  import {
    settings,
    formatSetting,
    type GameSetting,
    type GameSettings,
  } from '../../../lessons/extras/gateway/rules.ts';

  interface Props {
    values: GameSettings;
    offered: readonly GameSetting[];
    onset: (setting: GameSetting, value: number) => void;
  }
  const { values, offered, onset }: Props = $props();
  let dragged = $state<{ id: GameSetting; value: number }>();
</script>

<div class="dials">
  {#each offered as id (id)}
    {@const { label, min, max, ...rest } = settings[id]}
    {@const value = dragged?.id === id ? dragged.value : values[id]}
    {#if 'choices' in rest}
      <fieldset>
        <legend>{label}</legend>
        {#each rest.choices as choice, at (choice)}
          <label>
            <input
              type="radio"
              class="invisible"
              name={id}
              checked={value === at}
              onchange={() => onset(id, at)}
            />{choice}
          </label>
        {/each}
      </fieldset>
    {:else}
      <label>
        {label} <b>{formatSetting(id, value)}</b>
        <input
          type="range"
          {min}
          {max}
          step={'step' in rest ? rest.step : 1}
          {value}
          aria-valuetext={formatSetting(id, value)}
          oninput={({ currentTarget }) => (dragged = { id, value: currentTarget.valueAsNumber })}
          onchange={({ currentTarget }) => {
            dragged = undefined;
            onset(id, currentTarget.valueAsNumber);
          }}
        />
      </label>
    {/if}
  {/each}
</div>

<style>
  .dials {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 6px 24px;
    align-content: start;
    /* Reserves room for all of them. */
    height: 122px;
    color: var(--soft);
    font: 15px/1.3 var(--sans);
  }
  b {
    float: right;
    color: var(--ink);
  }
  [type='range'] {
    display: block;
    width: 100%;
    height: 32px;
    outline-offset: -3px;
    cursor: pointer;
  }
  fieldset {
    min-width: 0;
    margin: 0;
    padding: 0;
    border: 0;
    white-space: nowrap;
  }
  legend {
    padding: 0;
  }
  fieldset label {
    position: relative;
    display: inline-block;
    padding: 0 7px;
    border-radius: 6px;
    line-height: 32px;
    cursor: pointer;
  }
  fieldset label:first-of-type {
    margin-left: -7px;
  }
  label:has(:checked) {
    background: var(--wash);
    box-shadow: 0 0 0 1px var(--line);
    color: var(--ink);
  }
  [type='radio'] {
    inset: 0;
  }
  label:has(:focus-visible) {
    outline: 3px solid var(--calls);
    outline-offset: -3px;
  }
  @media (max-width: 700px) {
    .dials {
      gap: 0 20px;
      height: 96px;
      font-size: 13px;
    }
    [type='range'] {
      height: 30px;
    }
    fieldset label {
      line-height: 30px;
    }
  }
</style>
