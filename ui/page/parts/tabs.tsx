/** A tab bar with its panels. */

import type { ComponentChildren } from 'preact';
import { useId, useState } from 'preact/hooks';

export interface Tab {
  readonly title: string;
  readonly content: () => ComponentChildren;
  /** A hidden tab keeps its index. */
  readonly isHidden?: boolean;
}

interface TabsProps {
  readonly label: string;
  readonly tabs: readonly Tab[];
  /** The state of the selected tab, if the parent controls it. */
  readonly choice?: readonly [chosen: number, choose: (at: number) => void];
  /** Shown next to the tab bar. */
  readonly children?: ComponentChildren;
}

export function Tabs({ label, tabs, choice, children }: TabsProps) {
  const own = useState(0);
  const [chosen, setChosen] = choice ?? own;
  const id = useId();

  const visibleIndexes = [...tabs.keys()].filter((at) => !tabs[at]!.isHidden);

  const onKeyDown = (event: KeyboardEvent) => {
    const by = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    if (by === undefined) return;
    const next =
      (visibleIndexes.indexOf(chosen) + by + visibleIndexes.length) % visibleIndexes.length;
    setChosen(visibleIndexes[next]!);
    (event.currentTarget as HTMLElement).querySelectorAll('button')[next]!.focus();
  };

  return (
    <div class="tabs">
      <div class="tab-bar">
        <div role="tablist" aria-label={label} onKeyDown={onKeyDown}>
          {visibleIndexes.map((at) => (
            <button
              key={at}
              type="button"
              role="tab"
              id={`${id}-${at}`}
              aria-selected={at === chosen}
              tabIndex={at === chosen ? 0 : -1}
              onClick={() => setChosen(at)}
            >
              {tabs[at]!.title}
            </button>
          ))}
        </div>
        {children}
      </div>
      <div key={chosen} role="tabpanel" aria-labelledby={`${id}-${chosen}`} class="tab-panel">
        {tabs[chosen]!.content()}
      </div>
    </div>
  );
}
