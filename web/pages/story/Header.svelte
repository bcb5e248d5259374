<!-- The page header: the site, the lesson, and a link to Explore. -->
<script lang="ts">
  const { title, explore }: { title: string; explore: string } = $props();
</script>

<header class="row">
  <a class="name" href="./">Zootrope</a>
  <h1>{title}</h1>
  <a class="explore" href={explore}>Explore this run</a>
  <button type="button" id="search">Search</button>
  <button type="button" id="theme"><span class="to-dark">Dark</span><span class="to-light">Light</span></button>
</header>

<style>
  header {
    gap: 26px;
    padding: 0 var(--edge);
  }
  h1 {
    font: inherit;
  }
  .explore {
    margin-left: auto;
  }
  @media (max-width: 700px) {
    header {
      gap: 12px;
      font-size: 13px;
      white-space: nowrap;
    }
    h1 {
      position: absolute;
      clip-path: inset(50%);
    }
  }
</style>
