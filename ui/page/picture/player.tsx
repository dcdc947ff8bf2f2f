/** Playback controls. They advance the selected time, slowly where much happens and fast elsewhere. */

import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { RunChart } from '../../../core/result/chart.ts';
import { formatTimestamp } from '../../../report/text/units.ts';
import type { TimeFolding } from '../chart/folding.ts';
import { interpolate } from '../chart/folding.ts';
import { t } from '../language/language.ts';
import { Icon } from '../parts/icon.tsx';
import { useRealProcesses } from '../real/real-run.ts';
import { TimeOfDay } from '../real/timestamp.tsx';
import { type PlaybackEvent, playbackTiming } from './playback.ts';

export interface PlayerProps {
  readonly chart: RunChart;
  readonly story: readonly PlaybackEvent[];
  readonly momentMs: number;
  /** Where playback restarts when the selected time is at the end. */
  readonly fromMs: number;
  onMoment(timeMs: number): void;
}

const SPEEDS = [0.5, 1, 2, 4];
const SLIDER_STEPS = 1_000;
/** Caps the time per frame. A hidden tab gets no frames, and playback should resume where it stopped. */
const MAX_FRAME_MS = 200;

export function Player(props: PlayerProps) {
  const { chart, story, momentMs } = props;
  const timing = useMemo(() => playbackTiming(chart, story), [chart, story]);
  const [speed, setSpeed] = useState(1);
  const { isPlaying, toggle, pauseAt } = usePlayback(props, timing, speed);
  const playButton = usePlayShortcut();
  const isReal = useRealProcesses() !== undefined;

  const { times, shown } = timing;
  const playbackMs = shown.at(-1)!;
  const back = () => pauseAt(story.findLast(({ timeMs }) => timeMs < momentMs)?.timeMs ?? 0);
  const forward = () =>
    pauseAt(story.find(({ timeMs }) => timeMs > momentMs)?.timeMs ?? chart.endMs);

  return (
    <div class="player" role="toolbar" aria-label={t('Playback')}>
      <button
        type="button"
        class="main"
        ref={playButton}
        aria-keyshortcuts="P Alt+P"
        title={t('Key: P. In a terminal: Alt-P')}
        onClick={toggle}
      >
        <Icon name={isPlaying ? 'pause' : 'play'} /> {t(isPlaying ? 'Pause' : 'Play')}
      </button>
      <button type="button" class="quiet" aria-label={t('Previous event')} onClick={back}>
        <Icon name="back" />
      </button>
      <button type="button" class="quiet" aria-label={t('Next event')} onClick={forward}>
        <Icon name="on" />
      </button>
      <input
        type="range"
        max={SLIDER_STEPS}
        value={(SLIDER_STEPS * interpolate(times, shown, momentMs)) / (playbackMs || 1)}
        aria-label={t('Position')}
        aria-valuetext={`${formatTimestamp(momentMs)} s`}
        onInput={({ currentTarget: { valueAsNumber: notch } }) =>
          pauseAt(interpolate(shown, times, (playbackMs * notch) / SLIDER_STEPS))
        }
      />
      <time title={t(isReal ? 'Elapsed time' : 'Simulated time')}>
        {formatTimestamp(momentMs)} s
      </time>
      <TimeOfDay atMs={momentMs} />
      <select
        aria-label={t('Speed')}
        value={speed}
        onChange={({ currentTarget }) => setSpeed(Number(currentTarget.value))}
      >
        {SPEEDS.map((factor) => (
          <option key={factor} value={factor}>
            {factor}×
          </option>
        ))}
      </select>
    </div>
  );
}

/** Advances the selected time in each animation frame, while playing. */
function usePlayback(
  { chart, momentMs, fromMs, onMoment }: PlayerProps,
  { times, shown }: Pick<TimeFolding, 'times' | 'shown'>,
  speed: number,
) {
  const [isPlaying, setPlaying] = useState(false);
  // A ref, because the user can select another time during playback.
  const selectedMs = useRef(momentMs);
  selectedMs.current = momentMs;

  const pauseAt = (timeMs: number) => {
    setPlaying(false);
    onMoment(timeMs);
  };

  const toggle = () => {
    if (!isPlaying && momentMs >= chart.endMs) onMoment(fromMs);
    setPlaying(!isPlaying);
  };

  useEffect(() => {
    if (!isPlaying) return;

    let lastFrameMs = performance.now();
    let frame = requestAnimationFrame(function advance() {
      const elapsedMs = Math.min(MAX_FRAME_MS, performance.now() - lastFrameMs);
      lastFrameMs = performance.now();

      const position = interpolate(times, shown, selectedMs.current) + elapsedMs * speed;
      if (position >= shown.at(-1)!) return pauseAt(chart.endMs);

      onMoment(interpolate(shown, times, position));
      frame = requestAnimationFrame(advance);
    });
    return () => cancelAnimationFrame(frame);
  }, [isPlaying, speed, times]);

  return { isPlaying, toggle, pauseAt };
}

/** Returns the ref for the button that the shortcut clicks. */
function usePlayShortcut() {
  const button = useRef<HTMLButtonElement>(null);

  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      if (!isPlayKey(event)) return;
      event.preventDefault();
      event.stopPropagation();
      button.current!.click();
    };

    // Listen in the capture phase, before a terminal consumes the key.
    addEventListener('keydown', onKeyDown, true);
    return () => removeEventListener('keydown', onKeyDown, true);
  }, []);

  return button;
}

/** Whether the event is the play shortcut. Checks `code`, since Alt or an input method can change `key`. */
function isPlayKey(event: KeyboardEvent): boolean {
  const { key, code, altKey, ctrlKey, metaKey, repeat, target } = event;
  if (ctrlKey || metaKey || repeat) return false;
  const isTyping = (target as Element).closest?.('textarea, select, input:not([type=range])');
  return altKey ? code === 'KeyP' : key.toLowerCase() === 'p' && !isTyping;
}
