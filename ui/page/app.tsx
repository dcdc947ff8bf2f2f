/** Shows the screen that the address names. */

import { useLayoutEffect, useState } from 'preact/hooks';
import { ELEMENTS } from '../../core/report/web/embedded.ts';
import { type Address, fromFragment, toFragment } from './address.ts';
import { CarriedScreen } from './carried-screen.tsx';
import { LabScreen } from './lab/lab-screen.tsx';
import { GradesScreen } from './overview/grades-screen.tsx';
import { OverviewScreen } from './overview/overview-screen.tsx';
import { RunScreen } from './run/run-screen.tsx';
import type { Workspace } from './workspace.ts';

export function App({ workspace }: { workspace: Workspace }) {
  const address = useAddress(first(workspace));
  const key = toFragment(address);
  const isFront = workspace.embedded.hasFrontPage === true && address.screen === 'overview';
  useLayoutEffect(() => {
    document.getElementById(ELEMENTS.still)?.toggleAttribute('hidden', !isFront);
    document.getElementById(ELEMENTS.app)?.toggleAttribute('hidden', isFront);
  }, [isFront]);
  if (isFront) return null;
  if (address.screen === 'lab')
    return <LabScreen key={key} workspace={workspace} address={address} />;
  if (address.screen === 'carried')
    return <CarriedScreen workspace={workspace} packed={address.packed} />;
  if (address.screen === 'run') return <RunScreen workspace={workspace} address={address} />;
  const { grades, title } = workspace.embedded;
  if (grades) return <GradesScreen title={title} grades={grades} />;
  return <OverviewScreen workspace={workspace} />;
}

function first({ embedded }: Workspace): Address {
  return embedded.open ? { screen: 'run', ...embedded.open } : { screen: 'overview' };
}

function useAddress(start: Address): Address {
  const [fragment, setFragment] = useState(location.hash);
  // At once: the address may change before the first paint.
  useLayoutEffect(() => {
    const follow = () => setFragment(location.hash);
    addEventListener('hashchange', follow);
    return () => removeEventListener('hashchange', follow);
  }, []);
  return fragment === '' ? start : (fromFragment(fragment) ?? start);
}
