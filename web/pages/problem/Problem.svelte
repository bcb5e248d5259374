<!-- The page for an invalid link: what is wrong, and what to open instead. -->
<script lang="ts">
  const { sentence, offer }: { sentence: string; offer: { text: string; hash: string } } = $props();
</script>

<main>
  <h1>This link does not open</h1>
  <p role="alert">{sentence}</p>
  <p><a class="button strong" href={offer.hash}>{offer.text}</a></p>
</main>

<style>
  main {
    max-width: 60ch;
    margin: 0 auto;
    padding: 12vh 28px;
  }
  h1 {
    font-size: 28px;
    padding-bottom: 12px;
  }
  p + p {
    padding-top: 24px;
  }
  .button {
    display: inline-flex;
    align-items: center;
    text-decoration: none;
  }
</style>
