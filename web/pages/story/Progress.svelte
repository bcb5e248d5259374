<!-- The progress bar: a linked segment for each beat. Tab stops at the current one, and the focus follows ← and →. -->
<script lang="ts">
  interface Props {
    /** The beats' numbers or ids. */
    numbers: readonly (number | string)[];
    at: number;
    /** How far the figure has played towards this beat, from 0 to 1. */
    played: number;
  }
  const { numbers, at, played }: Props = $props();
  const share = (beat: number) => (beat < at ? 1 : beat > at ? 0 : played);
  let nav: HTMLElement;
  $effect(() => {
    const current = nav.querySelectorAll('a')[at];
    if (nav.contains(document.activeElement)) current?.focus();
  });
</script>

<nav aria-label="Beats" bind:this={nav}>
  {#each numbers as number, beat (number)}
    <a
      href="#{number}"
      aria-label="Beat {beat + 1} of {numbers.length}"
      tabindex={beat === at ? 0 : -1}
      aria-current={beat === at ? 'step' : undefined}
    >
      <i style:--share={share(beat)}></i>
    </a>
  {/each}
</nav>

<style>
  nav {
    display: flex;
    gap: 5px;
    padding: 0 var(--edge);
  }
  /* 24 px high as a touch target, of which 3 px overlap the space below. */
  a {
    position: relative;
    flex: 1;
    margin-bottom: -3px;
    padding: 9px 0 12px;
  }
  i {
    display: block;
    height: 3px;
    border-radius: 2px;
    background: linear-gradient(var(--ink) 0 0) 0 / calc(100% * var(--share)) no-repeat var(--hair);
  }
  a:focus-visible {
    outline-offset: -5px;
  }
  a:hover i {
    outline: 1px solid var(--soft);
  }
  @media (max-width: 700px) {
    nav {
      gap: 3px;
    }
    a {
      margin-bottom: -7px;
      padding: 7px 0 14px;
    }
  }
</style>
