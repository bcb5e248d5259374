<!-- The judged run on the stage, up to its first harm or its end. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import type { DebuggedRun } from '../../core/stage/debugged-run.ts';
  import StagePlayer from '../stage/StagePlayer.svelte';
  import { createStepper } from '../stage/stepper.svelte.ts';
  import { openingStep } from './opening-step.ts';

  interface Props {
    run: DebuggedRun;
    /** For each line, whether the reader has changed it. The starting code's run doesn't play by itself. */
    edited: readonly boolean[];
    /** Lists the code, for when the editor is out of sight. */
    code: boolean;
  }
  const props: Props = $props();
  const {
    run: { stage, figure },
    edited,
  } = untrack(() => props);
  const longestPlayMs = 8000;
  const harm = stage.steps.findIndex(({ isHarm }) => isHarm);
  // A write that the store turns away is the fix at work. The error that it then throws isn't the point.
  const refusal = stage.steps.findLastIndex(({ messages }) => messages.some(({ isRefused }) => isRefused));
  const last = [harm, refusal].find((step) => step >= 0) ?? stage.steps.length - 1;
  const stepper = createStepper(() => stage, edited.includes(true) ? openingStep(stage, edited) : last);

  onMount(() => stepper.playTo(last, longestPlayMs));
</script>

<StagePlayer {stage} {figure} {stepper} code={props.code} isFolded />
