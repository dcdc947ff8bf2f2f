/** The root component. Selects the screen by the URL fragment. */

import { useLayoutEffect, useState } from 'preact/hooks';
import { PAGE_ELEMENT_IDS } from '../../report/web/embedded.ts';
import { type Address, fromFragment, toFragment } from './address.ts';
import { CourseScreen } from './course/course-screen.tsx';
import { lessonAddress, listLessons } from './course/lessons.ts';
import { LabScreen } from './lab/lab-screen.tsx';
import { language } from './language/language.ts';
import { GradesScreen } from './overview/grades-screen.tsx';
import { OverviewScreen } from './overview/overview-screen.tsx';
import { listen, useStore } from './parts/hooks.ts';
import { RunScreen } from './run/run-screen.tsx';
import { SharedLinkScreen } from './shared-link-screen.tsx';
import type { Workspace } from './workspace.ts';

export function App({ workspace }: { workspace: Workspace }) {
  const address = useAddress(startAddress(workspace));
  const showsFrontPage = workspace.embedded.hasFrontPage === true && address.screen === 'overview';
  useLayoutEffect(() => {
    document.getElementById(PAGE_ELEMENT_IDS.still)?.toggleAttribute('hidden', !showsFrontPage);
    document.getElementById(PAGE_ELEMENT_IDS.app)?.toggleAttribute('hidden', showsFrontPage);
  }, [showsFrontPage]);
  // Re-renders the whole page when the language changes, because strings are translated during rendering.
  useStore(language);
  return showsFrontPage ? null : <Screen workspace={workspace} address={address} />;
}

function Screen({ workspace, address: requested }: { workspace: Workspace; address: Address }) {
  const course = useStore(workspace.course);
  const lesson = listLessons(course).find(
    ({ chapter, number }) =>
      requested.screen === 'lesson' && requested.chapter === chapter && requested.number === number,
  );
  const address = lesson ? lessonAddress(lesson) : requested;
  const key = toFragment(address);

  if (address.screen === 'lab')
    return <LabScreen key={key} workspace={workspace} address={address} />;
  if (address.screen === 'carried')
    return <SharedLinkScreen workspace={workspace} packed={address.packed} />;
  if (address.screen === 'run') return <RunScreen workspace={workspace} address={address} />;

  const { grades } = workspace.embedded;
  if (grades) return <GradesScreen workspace={workspace} grades={grades} />;
  if (course && address.screen !== 'all')
    return <CourseScreen workspace={workspace} course={course} />;
  return <OverviewScreen workspace={workspace} />;
}

function startAddress({ embedded }: Workspace): Address {
  if (!embedded.open) return { screen: 'overview' };
  const { lessonStart: before, ...place } = embedded.open;
  return before === undefined ? { screen: 'run', ...place } : { screen: 'lab', ...place, before };
}

function useAddress(start: Address): Address {
  const [fragment, setFragment] = useState(location.hash);
  // A layout effect, because the fragment can change before the first paint.
  useLayoutEffect(() => listen(window, 'hashchange', () => setFragment(location.hash)), []);
  return fragment === '' ? start : (fromFragment(fragment) ?? start);
}
