<!-- The main button. It says what it will do, and always stands in the same place. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  interface Props {
    /** Plays the button down, because the reader should do something else first. */
    isModest: boolean;
    /** The next press shows the beat's rule instead of leaving. */
    isRuleDue?: boolean;
    onback: (() => void) | undefined;
    ongo?: () => void;
    /** Where the last beat leads, in place of `ongo`. */
    link?: { href: string; text: string };
    /** Help with the beat. */
    children?: Snippet;
  }
  const { isModest, isRuleDue = false, onback, ongo, link, children }: Props = $props();
</script>

<div class="go row">
  {#if link}
    <a class="strong" class:modest={isModest} href={link.href}><span>{link.text}</span></a>
  {:else}
    <button type="button" class="strong" class:modest={isModest} class:stays={isRuleDue} onclick={ongo}>
      {isRuleDue ? 'Show the rule' : 'Go on'}
    </button>
  {/if}
  {#if onback}<button type="button" class="quiet back" onclick={onback}>Back</button>{/if}
  <span class="help">{@render children?.()}</span>
</div>

<style>
  .go {
    grid-area: go;
    gap: 18px;
  }
  .strong {
    gap: 8px;
    height: 46px;
    font-weight: 600;
  }
  /* The same for both labels, so that the buttons beside it stay put. */
  button.strong {
    justify-content: center;
    width: 136px;
    padding-inline: 0;
  }
  /* A course's name can be any length. */
  a span {
    max-height: 2lh;
    overflow: hidden;
    line-height: 1.15;
    white-space: normal;
    overflow-wrap: anywhere;
  }
  .strong:not(.stays)::after {
    content: '';
    width: 8px;
    height: 8px;
    border: solid;
    border-width: 2px 2px 0 0;
    rotate: 45deg;
  }
  .go :global(.quiet) {
    justify-content: center;
    min-width: 40px;
  }
  .help {
    display: flex;
    justify-content: center;
    gap: inherit;
    margin-left: auto;
  }
  @media (max-width: 900px) {
    .go {
      flex-direction: row-reverse;
      gap: 6px;
    }
    .strong {
      min-width: 66px;
      height: 40px;
      padding: 0 10px;
      font-size: 16px;
    }
    button.strong {
      width: 112px;
    }
    /* It shares its row with the transport. */
    :global(.clock) ~ .go a.strong {
      max-width: max(136px, 30vw);
    }
    a.strong {
      max-width: 70vw;
    }
    /* Its words come and go, and the buttons beside it must stay put. */
    button ~ .help {
      min-width: 56px;
    }
    .help :global(.quiet) {
      font-size: 14px;
    }
  }
  /* The header's steps and the browser lead back too. */
  @media (max-width: 520px) {
    .back,
    .strong::after {
      display: none;
    }
    button.strong {
      width: 66px;
    }
    a.strong {
      font-size: 14px;
    }
    button.stays {
      padding-inline: 6px;
      font-size: 14px;
      line-height: 1;
      text-align: center;
      white-space: normal;
    }
  }
</style>
