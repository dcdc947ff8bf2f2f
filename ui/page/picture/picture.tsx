/** Draws the hosts side by side at the selected time, each with its roles, and the network above them. */

import { useRef } from 'preact/hooks';
import { english } from '../../../core/errors/message.ts';
import type { RunChart } from '../../../core/scenario/chart.ts';
import type { ChartProps } from '../chart/chart.tsx';
import { t, translate } from '../language/language.ts';
import { useSize } from '../parts/hooks.ts';
import { Icon } from '../parts/icon.tsx';
import { NetworkLinks } from './network-links.tsx';
import { basename, describeState } from './playback.ts';
import { brokenLinksAt, type HostScene, hostsAt, messagesAt, type RoleScene } from './scene.ts';

interface PictureProps extends Pick<ChartProps, 'onPick' | 'onRow'> {
  readonly chart: RunChart;
  readonly momentMs: number;
}

export function ClusterDiagram({ chart, momentMs, ...on }: PictureProps) {
  const sky = useRef<HTMLDivElement>(null);
  const size = useSize(sky);
  const hosts = hostsAt(chart, momentMs);
  return (
    <section class="picture" aria-label={t('Hosts')}>
      <div style={{ '--hosts': hosts.length }}>
        <div class="sky" ref={sky}>
          <NetworkLinks
            {...size}
            hosts={hosts.map(({ name }) => name)}
            links={brokenLinksAt(chart, momentMs)}
            flights={messagesAt(chart, momentMs)}
          />
        </div>
        <ul class="hosts">
          {hosts.map((host) => (
            <Host key={host.name} host={host} {...on} />
          ))}
        </ul>
      </div>
    </section>
  );
}

function Host({ host, onPick, onRow }: { host: HostScene } & Pick<ChartProps, 'onPick' | 'onRow'>) {
  const { name, isPoweredOff, faults, roles } = host;
  const choose = ({ role, span }: RoleScene) => {
    onRow?.({ host: name, role });
    if (span) onPick({ host: name, process: role, timeMs: span.fromMs, event: span.event });
  };
  return (
    <li class={isPoweredOff ? 'host dark' : 'host'}>
      <h3>
        {name} {isPoweredOff && <em>{t('no power')}</em>}
      </h3>
      {faults.map((title) => (
        <em key={english(title)}>{translate(title)}</em>
      ))}
      {roles.map((role, at) => (
        <Role key={at} host={name} scene={role} onClick={() => choose(role)} />
      ))}
    </li>
  );
}

function Role({ host, scene, onClick }: { host: string; scene: RoleScene; onClick(): void }) {
  const { role, span, locks, isTransient } = scene;
  const state = span ? describeState(span) : t(isTransient ? 'running' : 'not running');
  const look = span ? (span.paused ? 'paused' : span.standing) : isTransient ? 'follows' : 'gone';
  const held = locks.map(({ lock }) => t('has the lock {lock}', { lock }));
  const label = [`${host} ${role}: ${state}`, ...held].join(', ');
  return (
    <button type="button" class={`role ${look}`} aria-label={label} title={label} onClick={onClick}>
      <span>{role}</span>
      <b>{state}</b>
      {locks.map(({ lock }) => (
        <span key={lock} class="lock">
          <Icon name="lock" /> {basename(lock)}
        </span>
      ))}
    </button>
  );
}
