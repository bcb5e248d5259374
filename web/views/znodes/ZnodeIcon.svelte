<!-- An icon that shows whether a znode is persistent or ephemeral. -->
<script lang="ts">
  const { ephemeral = false }: { ephemeral?: boolean } = $props();
</script>

<i class:ephemeral></i>

<style>
  i {
    display: inline-block;
    flex: none;
    width: 9px;
    height: 9px;
    border: 1.5px solid var(--soft);
    border-radius: 2px;
    background: var(--soft);
  }
  i.ephemeral {
    border-radius: 50%;
    border-style: dashed;
    background: none;
  }
</style>
