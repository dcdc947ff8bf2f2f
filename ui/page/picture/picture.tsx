/**
 * Draws the hosts at the selected time, below the outages of their clients. A few stand side by side, with the
 * network above them. More are arranged by site and rack, and those in the same state share a card.
 */

import { useRef } from 'preact/hooks';
import { runsOf } from '../../../core/base/util/lists.ts';
import type { RunChart } from '../../../core/result/chart.ts';
import {
  groupHosts,
  MAX_UNFOLDED_HOSTS,
  type RackGroup,
} from '../../../report/chart/host-groups.ts';
import { formatTimestamp } from '../../../report/text/units.ts';
import { periodContains } from '../chart/periods.ts';
import { outageLabel } from '../chart/picking.ts';
import { t } from '../language/language.ts';
import { useSize } from '../parts/hooks.ts';
import { describePlace, useHostNames } from '../parts/host-names.ts';
import { type CardHandlers, HostCard } from './host-card.tsx';
import { NetworkLinks } from './network-links.tsx';
import { MessageList, NetworkFaultList } from './network-list.tsx';
import { appearanceOf, brokenLinksAt, type HostScene, hostsAt, messagesAt } from './scene.ts';

interface PictureProps extends CardHandlers {
  readonly chart: RunChart;
  readonly momentMs: number;
  onMoment(timeMs: number): void;
}

type LayoutProps = PictureProps & { readonly groups: readonly RackGroup<HostScene>[] };

export function ClusterDiagram(props: PictureProps) {
  const hosts = hostsAt(props.chart, props.momentMs);
  const appearances = new Map(hosts.map((host) => [host, appearanceOf(host)]));
  const groups = groupHosts(hosts, (a, b) => appearances.get(a) === appearances.get(b));
  const Layout = hosts.length > MAX_UNFOLDED_HOSTS ? HostsByRack : HostsInRow;
  return (
    <section class="picture" aria-label={t('Hosts')}>
      <Outages {...props} />
      <Layout {...props} groups={groups} />
    </section>
  );
}

function Outages({ chart, momentMs, onMoment }: PictureProps) {
  const names = useHostNames();
  if (!chart.outages?.length) return null;

  return (
    <p class="outages">
      {chart.outages.map((outage) => (
        <button
          key={outage.workload}
          type="button"
          aria-current={periodContains(outage, momentMs, chart.endMs) ? 'time' : undefined}
          onClick={() => onMoment((outage.fromMs + outage.toMs) / 2)}
        >
          <b>{outage.workload}</b> {names.inText(outageLabel(outage))}{' '}
          <small>{t('from {time} s', { time: formatTimestamp(outage.fromMs) })}</small>
        </button>
      ))}
    </p>
  );
}

function HostsInRow({ chart, momentMs, groups, onPick, onRow }: LayoutProps) {
  const networkArea = useRef<HTMLDivElement>(null);
  const size = useSize(networkArea);
  const folds = groups.flatMap((group) => group.folds);
  const hosts = folds.flat().map(({ name }) => name);

  return (
    <div class="in-row" style={{ '--hosts': hosts.length }}>
      <div class="sky" ref={networkArea}>
        <NetworkLinks
          {...size}
          hosts={hosts}
          links={brokenLinksAt(chart, momentMs, hosts)}
          flights={messagesAt(chart, momentMs)}
        />
      </div>
      <ul class="hosts">
        {folds.map((fold) => (
          <HostCard key={fold[0]!.name} hosts={fold} {...{ onPick, onRow }} />
        ))}
      </ul>
      {groups.length > 1 && (
        <div class="hosts">
          {groups.map((group, at) => (
            <small key={at} class="place" style={{ gridColumn: `span ${group.folds.length}` }}>
              {describePlace(group)}
            </small>
          ))}
        </div>
      )}
    </div>
  );
}

function HostsByRack({ chart, momentMs, groups, onPick, onRow }: LayoutProps) {
  return (
    <div class="by-rack">
      <NetworkFaultList chart={chart} momentMs={momentMs} />
      {runsOf(groups, ({ site }) => site).map((siteGroups) => {
        const { site } = siteGroups[0]!;
        return (
          <section key={site} class="site">
            {site !== undefined && <h2>{describePlace({ site })}</h2>}
            {siteGroups.map(({ racks, folds }) => (
              <section key={racks[0]} class={racks.length > 0 ? 'rack' : 'no-rack'}>
                {racks.length > 0 && <h2>{describePlace({ racks })}</h2>}
                <ul>
                  {folds.map((fold) => (
                    <HostCard key={fold[0]!.name} hosts={fold} {...{ onPick, onRow }} />
                  ))}
                </ul>
              </section>
            ))}
          </section>
        );
      })}
      <MessageList flights={messagesAt(chart, momentMs)} />
    </div>
  );
}
