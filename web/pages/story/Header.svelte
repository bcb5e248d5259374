<!-- The page header: the site, the lesson, and a link to Explore. -->
<script lang="ts">
  const { title, explore }: { title: string; explore: string } = $props();
</script>

<header>
  <a class="name" href="./">Zootrope</a>
  <h1>{title}</h1>
  <a class="explore" href={explore}>Explore this run</a>
  <button type="button" id="search">Search</button>
  <button type="button" id="theme"><span class="to-dark">Dark</span><span class="to-light">Light</span></button>
</header>

<style>
  header {
    display: flex;
    align-items: center;
    gap: 26px;
    padding: 0 var(--edge);
    color: var(--soft);
    font: 15px/1 var(--sans);
  }
  .name {
    color: var(--ink);
    font-size: 17px;
    font-weight: 700;
    letter-spacing: -0.01em;
  }
  h1 {
    font: inherit;
  }
  .explore {
    margin-left: auto;
  }
  a,
  button {
    display: inline-flex;
    align-items: center;
    height: 44px;
  }
  .explore:hover,
  button:hover {
    color: var(--ink);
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
