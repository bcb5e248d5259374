<!-- The story's reply to the reader's answer, once the run has shown the result. -->
<script lang="ts">
  import Prose from '../../player/Prose.svelte';

  interface Props {
    /** `You said: Only Bo`. */
    lead: string;
    reply: string;
    right: boolean;
  }
  const { lead, reply, right }: Props = $props();
</script>

<div class="reply" data-mark={right ? 'holds' : undefined}>
  <strong>{lead}</strong>
  <Prose html={reply} />
</div>
