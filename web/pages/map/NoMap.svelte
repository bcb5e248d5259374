<!-- For a text without a map. -->
<script lang="ts">
  import { textFragment } from '../../address/text-link.ts';

  const { text, failure }: { text: string; failure: string } = $props();
</script>

<h1>There is no map of this scenario</h1>
{#if failure}
  <p role="alert">The runs failed: {failure}. <a href="./write.html{textFragment(text)}">Back to your scenario</a></p>
{:else}
  <p>
    A map shows every start and length of a fault that lasts, such as “2 s: pause ana for 20 s”.
    <a href="./write.html{textFragment(text)}">Add one to your scenario</a>
  </p>
{/if}

<style>
  h1 {
    font-size: 30px;
  }
  p {
    padding: 12px 0 40px;
    font-size: 18px;
    line-height: 1.4;
  }
  a {
    text-decoration: underline;
  }
</style>
