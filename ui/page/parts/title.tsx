/** The line at the top of each screen, which is also the title of the browser's tab. */

import type { ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import type { Embedded } from '../../../core/report/web/embedded.ts';

interface TitleProps {
  readonly embedded: Embedded;
  /** FAIL, PASS, LAB. */
  readonly badge: ComponentChildren;
  readonly name: string;
  readonly place: string;
  readonly children?: ComponentChildren;
}

export function Title({ embedded, badge, name, place, children }: TitleProps) {
  const home = homeOf(embedded, name);
  useEffect(() => {
    document.title = `${name} · ${home}`;
    return () => {
      document.title = embedded.title;
    };
  }, [name, home]);
  return (
    <header class="title">
      <a class="home" href="#/">
        {home}
      </a>
      {badge}
      <h1>{name}</h1>
      <span class="place">{place}</span>
      {children}
    </header>
  );
}

/** The title of a report tells how its runs ended, and that of a single scenario is its name. */
function homeOf({ mode, title }: Embedded, name: string): string {
  if (mode === 'report') return 'All runs';
  return title === name ? 'All scenarios' : title;
}
