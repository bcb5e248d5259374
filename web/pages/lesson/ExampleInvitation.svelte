<!-- Leads from a lesson to the example of `zootrope watch`, which has the same machines in real processes. -->
<script lang="ts">
  import type { ColumnStory } from './column-story.ts';

  const { subject }: { subject: NonNullable<ColumnStory['example']> } = $props();

  const words = {
    lock: { sight: 'a lock pass between three real processes', step: 'freeze the one that holds it' },
    breaker: { sight: 'a breaker open in a real process', step: 'break the service that it calls' },
  };
  const { sight, step } = $derived(words[subject]);
</script>

<p class="say">
  To see {sight}, <a href="./manual-start-install.html">install Zootrope</a>, run
  <code>npx zootrope watch --example</code>, and {step}. You can
  <a href="./manual-start-watch.html">watch your own program</a> in the same way.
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
