/** Connects the source locations anywhere on the page to the Source tab. */

import { createContext } from 'preact';
import { useContext, useState } from 'preact/hooks';
import type { SourceLine } from '../../../core/simulator/host/system.ts';
import { t } from '../language/language.ts';
import { findSourceFile } from './source-files.ts';

export interface SourceViewer {
  /** The line that the Source tab marks. */
  readonly line: SourceLine | undefined;
  has(place: SourceLine): boolean;
  /** Marks a line, or none, without moving the page. */
  mark(place: SourceLine | undefined): void;
  /** Marks a line, and brings the tab into view. */
  open(place: SourceLine): void;
}

export const SourceViewerContext = createContext<SourceViewer | undefined>(undefined);

/** @param showTab selects the Source tab. `isAsked` is true if the user has clicked a location. */
export function useSourceViewer(
  files: Readonly<Record<string, string>>,
  showTab: (isAsked: boolean) => void,
): SourceViewer {
  const [line, setLine] = useState<SourceLine>();

  const show = (place: SourceLine | undefined, isAsked: boolean) => {
    const file = place && findSourceFile(files, place.file);
    setLine(file === undefined ? undefined : { file, line: place!.line });
    if (file !== undefined) showTab(isAsked);
  };

  return {
    line,
    has: ({ file }) => findSourceFile(files, file) !== undefined,
    mark: (place) => show(place, false),
    open: (place) => show(place, true),
  };
}

/** `index.ts:95`, which opens that line if the page has the file. */
export function SourceLink({ place }: { place: SourceLine | undefined }) {
  const viewer = useContext(SourceViewerContext);
  if (!place) return null;

  const text = `${place.file}:${place.line}`;
  if (!viewer?.has(place)) return <small class="source-link">{text}</small>;

  return (
    <button
      type="button"
      class="link source-link"
      title={t('Show the source')}
      onClick={() => viewer.open(place)}
    >
      {text}
    </button>
  );
}
