/** The header of a finished or interactive run. Also sets the title of the browser tab. */

import type { ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import { language, t } from '../language/language.ts';
import { LanguageSwitch } from '../language/language-switch.tsx';
import { hasRealRuns } from '../reported-runs.ts';
import type { Workspace } from '../workspace.ts';
import { Brand } from './brand.tsx';
import { useStore } from './hooks.ts';

interface TitleProps {
  readonly workspace: Workspace;
  readonly badge?: ComponentChildren;
  readonly name: string;
  readonly place?: string;
  readonly children?: ComponentChildren;
}

export function Title({ workspace, badge, name, place, children }: TitleProps) {
  const { title, isReduced } = workspace.embedded;
  const course = useStore(workspace.course);
  useDocumentTitle(`${name} · ${course?.[language.value].title ?? title}`);

  return (
    <header class="title">
      <Brand embedded={workspace.embedded} />
      <a class="home" href="#/">
        <span aria-hidden="true">‹ </span>
        {t(course ? 'Course' : overviewName(workspace))}
      </a>
      {badge}
      <h1>{name}</h1>
      <span class="place">{place}</span>
      {isReduced && (
        <details class="reduced">
          <summary>{t('reduced files')}</summary>
          {t(
            hasRealRuns(workspace.embedded)
              ? 'This page omits secrets, and the values and comments that Quorate does not read.'
              : 'This page omits the values and comments that the simulation does not read. Commands that print them show placeholders, and checks on them may fail here.',
          )}
        </details>
      )}
      {children}
      <LanguageSwitch />
    </header>
  );
}

function overviewName({ embedded }: Workspace) {
  if (embedded.grades) return 'Grades';
  return embedded.mode === 'report' ? 'All runs' : 'All scenarios';
}

export function useDocumentTitle(title: string): void {
  useEffect(() => {
    const before = document.title;
    document.title = title;
    return () => {
      document.title = before;
    };
  }, [title]);
}
