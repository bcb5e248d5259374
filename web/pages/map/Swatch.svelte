<!-- A symbol in a map's key: harm, harm by bad luck, the story's run, or one of the fifty runs. -->
<script lang="ts">
  const { of }: { of: 'harm' | 'luck' | 'told' | 'dot' } = $props();
</script>

<i class={of}></i>

<style>
  i {
    display: inline-block;
    width: 13px;
    height: 13px;
    margin-right: 7px;
    border-radius: 3px;
    background: var(--violated);
    vertical-align: -1px;
  }
  .luck {
    background: repeating-linear-gradient(-45deg, var(--violated) 0 3px, transparent 3px 6px);
  }
  .told {
    width: 11px;
    height: 11px;
    border: 2.5px solid var(--ink);
    border-radius: 50%;
    background: var(--panel);
  }
  .dot {
    width: 7px;
    height: 7px;
    border-radius: 50%;
    background: var(--holds);
    vertical-align: 2px;
  }
</style>
