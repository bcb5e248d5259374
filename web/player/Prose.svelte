<!-- Story text: HTML that was compiled from Markdown at build time. -->
<script lang="ts">
  const { html }: { html: string } = $props();
</script>

<!-- eslint-disable-next-line svelte/no-at-html-tags -- it comes from this repository -->
{@html html}
