<!-- Three ways to share a run: a link, a Markdown block and a picture. Each button confirms. -->
<script lang="ts">
  import type { Figure } from '../../../core/frame/figure/figure.ts';
  import { textFragment, type TextPlace } from '../../address/text-link.ts';
  import { copyLink, copyText } from '../../storage/clipboard.ts';

  interface Props {
    text: string;
    place: TextPlace | undefined;
    title: string | undefined;
    figure: Figure | undefined;
    ondone: (what: string) => void;
  }
  const { text, place, title, figure, ondone }: Props = $props();

  let done = $state('');
  const options = [
    {
      label: 'Copy link',
      message: 'Link copied',
      act: () => copyLink(new URL(textFragment(text, place), location.href).href),
    },
    {
      label: 'Copy for docs',
      message: 'Copied for docs',
      act: () => copyText(`\`\`\`zootrope\n${text.trim()}\n\`\`\`\n`),
    },
    { label: 'Save picture', message: 'Picture saved', act: savePicture },
  ];

  async function savePicture(): Promise<boolean> {
    // Loaded on demand, to keep it out of the scripts that a link waits for.
    const saver = await import('./save-picture.ts');
    if (!figure) return false;
    saver.savePicture(figure, title);
    return true;
  }

  async function share({ message, act }: (typeof options)[number]): Promise<void> {
    if (!(await act())) return;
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
    <button
      type="button"
      class="quiet compact"
      disabled={option.act === savePicture && !figure}
      onclick={() => share(option)}
    >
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
