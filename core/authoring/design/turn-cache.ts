import type { ParticipantEffect, RunDesignTurn } from '../../machines/program/design-protocol.ts';
import { rememberTurns } from '../sandbox/remember-turns.ts';
import type { Sandbox } from '../sandbox/sandbox.ts';
import { rememberReadings } from './remember-readings.ts';

export interface TurnCache {
  runTurn: RunDesignTurn;
  /** Frees the processes of the run before. */
  beginRun(): void;
}

/** Of the events and effects that are remembered, as JSON. A full cache is emptied, so a search runs in constant memory. */
const maxCharacters = 8_000_000;

const readsClock = (effects: readonly ParticipantEffect[]): boolean =>
  effects.some((effect) => effect.type === 'threw' || (effect.type === 'turnEnded' && effect.hasReadClock));

/** The runs of a search mostly differ in timing, which most turns can't see. Those need no sandbox. */
export function turnCache(sandbox: Sandbox): TurnCache {
  let characters = 0;
  let hasProcesses = true;
  const measured: RunDesignTurn = (setup, history) => {
    hasProcesses = true;
    const effects = sandbox.runTurn(setup, history) as ParticipantEffect[];
    characters += JSON.stringify([history.event, effects]).length;
    return effects;
  };
  function emptyCache(): RunDesignTurn {
    const turns = rememberTurns(measured, readsClock);
    const readings: RunDesignTurn[] = [];
    const grow = (more: number): void => void (characters += more);
    return (setup, history) => {
      if (history.event.type !== 'judge') return turns(setup, history);
      return (readings[setup.caseIndex] ??= rememberReadings(measured, readsClock, grow))(setup, history);
    };
  }
  let remembered = emptyCache();
  return {
    runTurn: (setup, history) => remembered(setup, history),
    beginRun() {
      if (hasProcesses) sandbox.reset();
      hasProcesses = false;
      if (characters <= maxCharacters) return;
      characters = 0;
      remembered = emptyCache();
    },
  };
}
