<!-- Keyboard shortcuts, and what the colours mean. -->
<script lang="ts">
  const { canBreak }: { canBreak: boolean } = $props();
  let dialog: HTMLDialogElement;
  export function open(): void {
    if (!dialog.open) dialog.showModal();
  }

  const keys = $derived([
    ['← →', 'step back, step; also PageUp, PageDown'],
    ['space', 'play, pause, replay'],
    ['p n', 'previous, next step that is decisive or does harm'],
    ['Home End', 'beginning, end of the run'],
    ...(canBreak ? [['w', 'what if: everything that may happen next']] : []),
    ...(canBreak ? [['Ctrl+Z', 'undo your last change']] : []),
    ['?', 'this help'],
  ]);
  const colours = [
    ['holds', 'has it, or believes so'],
    ['waits', 'waits'],
    ['calls', 'asks, or is at work'],
    ['doubtful', 'isn’t sure'],
    ['backs-off', 'was refused, or does harm'],
    ['lost', 'has lost it, or stands still'],
  ];
</script>

<dialog bind:this={dialog} aria-labelledby="help-title">
  <h2 id="help-title">Keys and colours</h2>
  <dl>
    {#each keys as [key, what] (key)}
      <div>
        <dt><kbd>{key}</kbd></dt>
        <dd>{what}</dd>
      </div>
    {/each}
  </dl>
  <ul>
    {#each colours as [mark, means] (mark)}
      <li class="row" data-mark={mark}><i></i>{means}</li>
    {/each}
  </ul>
  {#if canBreak}
    <p>
      Press a card to freeze, cut off or kill it at the cursor, or to see its state machine. Press a message to drop or
      delay it.
    </p>
  {/if}
  <form method="dialog"><button class="strong">Close</button></form>
</dialog>

<style>
  dialog {
    max-width: min(460px, calc(100vw - 32px));
    padding: 22px 26px 24px;
    border: 1px solid var(--hair);
    border-radius: 14px;
    font-size: 15.5px;
  }
  dialog::backdrop {
    background: rgb(0 0 0 / 0.35);
  }
  h2 {
    font-size: 19px;
    padding-bottom: 8px;
  }
  dl {
    margin: 0 0 14px;
    font: 14px/1.4 var(--sans);
  }
  dl div {
    display: grid;
    grid-template-columns: 104px 1fr;
    padding: 4px 0;
  }
  kbd {
    padding: 2px 7px;
    font: 13px var(--mono);
  }
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(190px, 1fr));
    gap: 6px;
    padding-bottom: 12px;
  }
  li {
    gap: 8px;
    font: 14px/1.4 var(--sans);
  }
  i {
    width: 22px;
    height: 9px;
    border-radius: 5px;
    background: var(--mark);
  }
  form {
    padding-top: 16px;
  }
</style>
