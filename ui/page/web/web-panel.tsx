/** A small browser for the web pages of the simulated daemons, at the selected time. */

import { useState } from 'preact/hooks';
import type { RunChart } from '../../../core/result/chart.ts';
import { formatTimestamp } from '../../../report/text/units.ts';
import type { Replay, WebSite } from '../../engine/protocol.ts';
import { t, translateField } from '../language/language.ts';
import { useLoaded } from '../parts/hooks.ts';
import { useHostNames } from '../parts/host-names.ts';
import { BusyIndicator } from '../parts/progress.tsx';
import { hostsAt } from '../picture/scene.ts';
import { WebFrame } from './web-frame.tsx';

interface WebPanelProps {
  readonly replay: Promise<Replay> | undefined;
  readonly sites: readonly WebSite[];
  readonly chart: RunChart;
  readonly momentMs: number;
}

export function WebPanel({ replay, sites, chart, momentMs }: WebPanelProps) {
  const names = useHostNames();
  /** The addresses that were opened; the last one is shown. */
  const [history, setHistory] = useState(() => [firstAddress(sites, chart, momentMs)]);
  const requestedAddress = history.at(-1)!;
  const navigate = (address: string) => setHistory((before) => [...before, address]);
  const [page, error] = useLoaded(
    () =>
      requestedAddress === ''
        ? undefined
        : replay?.then((opened) => opened.browse(requestedAddress)),
    [replay, history],
  );
  const address = page?.url ?? requestedAddress;

  return (
    <div class="web">
      <form
        onSubmit={(event) => {
          event.preventDefault();
          navigate(event.currentTarget.querySelector('input')!.value);
        }}
      >
        <button
          type="button"
          aria-label={t('Back')}
          disabled={history.length === 1}
          onClick={() => setHistory(history.slice(0, -1))}
        >
          ‹
        </button>
        <select
          aria-label={t('Daemon')}
          value={sites.find(({ url }) => address.startsWith(new URL('/', url).href))?.url ?? ''}
          onChange={({ currentTarget }) => navigate(currentTarget.value)}
        >
          {sites.map((site) => (
            <option key={site.url} value={site.url}>
              {site.role} · {names.of(site.host)}
            </option>
          ))}
        </select>
        <input key={address} aria-label={t('Address')} defaultValue={address} spellcheck={false} />
        {page && <time>{formatTimestamp(page.timeMs)} s</time>}
      </form>
      {page && <WebFrame page={page} onLink={navigate} />}
      {error && (
        <p class="empty" role="status">
          {t('The page cannot be opened: {why}', { why: translateField(error, 'message') })}
        </p>
      )}
      {!page && !error && requestedAddress !== '' && (
        <BusyIndicator title={t('Replaying the run up to this time …')} />
      )}
    </div>
  );
}

/** The URL to open first: that of the active master of the system that comes last in dependency order. */
function firstAddress(sites: readonly WebSite[], chart: RunChart, timeMs: number): string {
  const hosts = hostsAt(chart, timeMs);
  const spanOf = (site: WebSite) =>
    hosts.find(({ name }) => name === site.host)?.roles.find(({ role }) => role === site.role)
      ?.span;
  const running = sites.filter(spanOf);
  const { role } = running.findLast(({ isMaster }) => isMaster) ?? running[0] ?? {};
  const roleSites = running.filter((site) => site.role === role);
  const leader = roleSites.find((site) => spanOf(site)?.standing === 'leads');
  return (leader ?? roleSites[0] ?? sites[0])?.url ?? '';
}
