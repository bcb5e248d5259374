<!-- Three ways to share a run: a link, a Markdown block and a picture. Each button confirms. -->
<script lang="ts">
  import { copyLink, copyText } from '../../storage/clipboard.ts';

  interface Props {
    /** A button is disabled without its function. */
    fragment: (() => string | Promise<string>) | undefined;
    fence: () => string;
    save: (() => void | Promise<void>) | undefined;
    saveLabel?: string;
    ondone: (what: string) => void;
  }
  const { fragment, fence, save, saveLabel = 'Save picture', ondone }: Props = $props();

  let done = $state('');
  const options = $derived([
    {
      label: 'Copy link',
      message: 'Link copied',
      act: fragment && (async () => copyLink(new URL(await fragment(), location.href).href)),
    },
    { label: 'Copy for docs', message: 'Copied for docs', act: () => copyText(fence()) },
    { label: saveLabel, message: 'Picture saved', act: save },
  ]);

  async function share({ message, act }: (typeof options)[number]): Promise<void> {
    if ((await act?.()) === false) return;
    done = message;
    ondone(message);
    setTimeout(() => {
      if (done !== message) return;
      done = '';
      ondone('');
    }, 3000);
  }
</script>

<p class="wrap no-print">
  {#each options as option (option.label)}
    <button type="button" class="quiet compact" disabled={!option.act} onclick={() => share(option)}>
      {done === option.message ? option.message : option.label}
    </button>
  {/each}
</p>

<style>
  p {
    gap: 0 22px;
  }
  button:disabled {
    opacity: 0.5;
    cursor: default;
  }
</style>
