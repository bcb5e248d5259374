<!-- A lesson's last question: the same bug in other code, or in a log. -->
<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { prefersReducedMotion } from 'svelte/motion';
  import { escaped } from '../../../../core/text/escaped.ts';
  import type { Beat, Choice } from '../../../../lessons/kit/story/story.ts';
  import Choices from '../../../player/Choices.svelte';
  import Prose from '../../../player/Prose.svelte';
  import type { Interaction } from '../interaction.ts';
  import Unit from '../Unit.svelte';
  import { createCaseAnswer } from './case-answer.svelte.ts';
  import CaseCode from './CaseCode.svelte';

  const props: { lesson: string; beat: Extract<Beat, { kind: 'new-case' }> } = $props();
  const { lesson, beat } = untrack(() => props);
  const { choices, isByLine, roles } = beat;
  const answer = createCaseAnswer(lesson, beat);
  const { chosen, isSolved } = $derived(answer);
  const prompt = $derived(
    chosen ? `Try another ${isByLine ? 'line' : 'answer'}.` : `Choose ${isByLine ? 'a line' : 'an answer'}.`,
  );
  const leastReplyPx = 60;
  let reply: HTMLElement;

  function reveal(): void {
    if (!isSolved) answer.reveal();
  }

  const experiment: Interaction = {
    get isDone() {
      return isSolved;
    },
    showMe: reveal,
    advance: reveal,
    conclude: reveal,
    get query() {
      return chosen ? String(new URLSearchParams({ answer: chosen.id })) : '';
    },
    open({ query, wasDone }) {
      const linked = new URLSearchParams(query).get('answer');
      if (linked !== null) answer.reveal(linked);
      else if (wasDone) reveal();
    },
  };

  function replyTo(choice: Choice): string {
    const { text, right } = choice;
    if (!isByLine) return `<strong>${right ? `${escaped(text)}.` : 'Not quite.'}</strong> ${choice.reply}`;
    const others = choices.filter((other) => right && other.right && other !== choice);
    const lines = new Intl.ListFormat('en', { type: 'disjunction' }).format(
      others.map((other) => other.text.toLowerCase()),
    );
    const also = lines && ` You could also have chosen ${lines}.`;
    return `<strong>${right ? 'Yes,' : 'Not'} ${text.toLowerCase()}.</strong> ${choice.reply}${also}`;
  }

  /** On a phone, the reply to a press may begin below the screen. */
  async function showReply(): Promise<void> {
    await tick();
    const { top, height } = reply.getBoundingClientRect();
    if (height > 0 && top > innerHeight - leastReplyPx)
      reply.scrollIntoView({ block: 'center', behavior: prefersReducedMotion.current ? 'instant' : 'smooth' });
  }

  function askAgain(): void {
    answer.reset();
    // The pressed button is about to go, and the focus would go with it.
    reply.focus({ preventScroll: true });
  }
</script>

<Unit id={beat.id} task={beat.heading} {experiment} {prompt}>
  <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
  <div class="new-case say" onclick={({ target }) => (target as Element).closest('button') && showReply()}>
    {#if beat.html}<div class="lead"><Prose html={beat.html} /></div>{/if}
    <div class="code"><CaseCode {beat} {answer} /></div>
    <div class="answer">
      {#if !isByLine}
        <Choices
          question={{ choices, chosen: chosen?.text ?? null, html: undefined }}
          judged={chosen?.text}
          onanswer={(text) => answer.choose(choices.find((choice) => choice.text === text)!)}
        />
      {/if}
      <div role="status" tabindex="-1" data-verdict bind:this={reply}>
        {#if chosen}<p class="reply" data-mark={isSolved ? 'holds' : 'waits'}><Prose html={replyTo(chosen)} /></p>{/if}
      </div>
      {#if isSolved}
        {#if roles.length > 0}
          <ul>
            {#each roles as { part, player } (part)}<li>{part} <b>{player}</b>.</li>{/each}
          </ul>
        {/if}
        <button type="button" class="quiet link" onclick={askAgain}>Ask again</button>
      {/if}
    </div>
  </div>
</Unit>

<style>
  .new-case {
    --gap: 10px;
    --case-size: 13px;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 10px 28px;
    margin-top: 8px;
  }
  .answer {
    display: grid;
    align-content: start;
  }
  [role='status'] {
    outline: 0;
  }
  .reply {
    padding: 1px 0 2px 12px;
  }
  :global(.choices) + * .reply,
  ul {
    margin-top: 10px;
  }
  ul {
    color: var(--soft);
  }
  b {
    color: var(--ink);
    font-weight: 600;
  }
  button {
    justify-self: start;
    height: 40px;
    font-size: 15px;
  }
  @container (width > 600px) {
    .new-case {
      --case-size: 15px;
    }
  }
  @container (width > 900px) {
    .new-case {
      --choice-width: 100%;
      grid-template: auto 1fr / minmax(0, 3fr) minmax(0, 2fr);
      margin-top: 14px;
    }
    .code {
      grid-area: 1 / 1 / span 2;
      align-self: start;
    }
  }
</style>
