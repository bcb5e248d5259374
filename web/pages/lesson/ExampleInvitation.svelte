<!-- Leads from a lesson to the example of `zootrope watch`, which has the same machines in real processes. -->
<script lang="ts">
  import type { ColumnStory } from './column-story.ts';

  const { subject }: { subject: NonNullable<ColumnStory['example']> } = $props();

  const watching = { argument: '', page: 'start-watch', link: 'watch your own program', rest: 'in the same way' };
  const words = {
    lock: { ...watching, sight: 'a lock pass between three real processes', step: 'freeze the one that holds it' },
    breaker: { ...watching, sight: 'a breaker open in a real process', step: 'break the service that it calls' },
    gate: {
      sight: 'three real workers share a gate',
      argument: ' gate',
      step: 'freeze one that holds a permit',
      page: 'gate',
      link: 'build, test and draw that system',
      rest: 'with one guide',
    },
  };
  const { sight, argument, step, page, link, rest } = $derived(words[subject]);
</script>

<p class="say">
  To see {sight}, <a href="./manual-start-install.html">install Zootrope</a>, run
  <code>npx zootrope watch --example{argument}</code>, and {step}. You can
  <a href="./manual-{page}.html">{link}</a>
  {rest}.
</p>

<style>
  p {
    margin-top: 18px;
    font: 16px/1.55 var(--sans);
  }

  code {
    white-space: nowrap;
  }
</style>
