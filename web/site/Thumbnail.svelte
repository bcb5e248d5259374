<!-- The picture on a card. -->
<script lang="ts">
  import { showThumbnail } from './thumbnail.ts';

  const { name }: { name: string } = $props();
</script>

<span class="poster" aria-hidden="true" {@attach (frame) => showThumbnail(frame, name)}></span>
