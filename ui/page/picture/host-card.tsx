/** The card of a host with its roles, or of several hosts that are in the same state. */

import { useState } from 'preact/hooks';
import { english } from '../../../core/base/errors/message.ts';
import { DEFECT_MARK, lookOf } from '../../../report/chart/defects.ts';
import type { ChartProps } from '../chart/chart.tsx';
import { t, translate, translateField, translateTerm } from '../language/language.ts';
import { listHosts, useHostNames } from '../parts/host-names.ts';
import { Icon } from '../parts/icon.tsx';
import { basename, describeState } from './playback.ts';
import type { HostScene, RoleScene } from './scene.ts';

export type CardHandlers = Pick<ChartProps, 'onPick' | 'onRow'>;

const NO_HOST = '';

export function HostCard({ hosts, onPick, onRow }: { hosts: readonly HostScene[] } & CardHandlers) {
  const names = useHostNames();
  /** The host of a folded card to which a click on a role refers. */
  const [chosen, setChosen] = useState(NO_HOST);
  const { name, isPoweredOff, faults, roles } =
    hosts.find((host) => host.name === chosen) ?? hosts[0]!;

  const hostNames = hosts.map((host) => host.name);
  const title = listHosts(hostNames, names);
  const isFolded = hosts.length > 1;

  const chooseHost = (host: string) => {
    setChosen(host);
    if (host !== NO_HOST) onRow?.({ host, role: undefined });
  };

  const chooseRole = ({ role, span }: RoleScene) => {
    onRow?.({ host: name, role });
    if (span) onPick({ host: name, process: role, timeMs: span.fromMs, event: span.event });
  };

  return (
    <li class={`host ${isPoweredOff ? 'dark' : ''} ${isFolded ? 'folded' : ''}`}>
      <div class="host-title">
        <h3 title={isFolded ? title : name}>{title}</h3>
        {isPoweredOff && <em>{t('powered off')}</em>}
        {isFolded && <HostSelect hosts={hostNames} chosen={chosen} onChoose={chooseHost} />}
      </div>
      {faults.map((fault) => (
        <em key={english(fault)}>{names.inText(translate(fault))}</em>
      ))}
      {roles.map((role, at) => (
        <Role key={at} host={names.of(name)} scene={role} onClick={() => chooseRole(role)} />
      ))}
    </li>
  );
}

interface HostSelectProps {
  readonly hosts: readonly string[];
  /** May have left the card since it was chosen. */
  readonly chosen: string;
  onChoose(host: string): void;
}

function HostSelect({ hosts, chosen, onChoose }: HostSelectProps) {
  const names = useHostNames();

  return (
    <select
      aria-label={t('Host')}
      value={hosts.includes(chosen) ? chosen : NO_HOST}
      onChange={({ currentTarget }) => onChoose(currentTarget.value)}
    >
      <option value={NO_HOST}>{t('{count} hosts', { count: hosts.length })}</option>
      {hosts.map((host) => (
        <option key={host} value={host}>
          {names.of(host)}
        </option>
      ))}
    </select>
  );
}

/** A defect is left out if a condition quotes it. */
function reasonsOf({ span, conditions }: RoleScene): string[] {
  const reasons = conditions.map((condition) => translateField(condition, 'message'));
  const defect = span?.defect;
  if (!defect || conditions.some(({ message }) => message.includes(defect))) return reasons;
  return [translateTerm(defect), ...reasons];
}

function Role({ host, scene, onClick }: { host: string; scene: RoleScene; onClick(): void }) {
  const names = useHostNames();
  const reasons = reasonsOf(scene).map((reason) => names.inText(reason));
  const { role, locks } = scene;
  const state = describeRoleState(scene);
  const look = roleLook(scene, reasons);

  const held = locks.map(({ lock }) => t('holds the lock {lock}', { lock }));
  const label = [`${host} ${role}: ${state}`, ...reasons, ...held].join(', ');

  return (
    <button type="button" class={`role ${look}`} aria-label={label} title={label} onClick={onClick}>
      <span>{role}</span>
      <b>{state}</b>
      {reasons.map((reason) => (
        <em key={reason}>
          {DEFECT_MARK} {reason}
        </em>
      ))}
      {locks.map(({ lock }) => (
        <span key={lock} class="lock">
          <Icon name="lock" /> {basename(lock)}
        </span>
      ))}
    </button>
  );
}

function describeRoleState({ span, isTransient }: RoleScene): string {
  if (!span) return t(isTransient ? 'running' : 'not running');
  return describeState({ state: span.state, paused: span.paused });
}

function roleLook({ span, isTransient }: RoleScene, reasons: readonly string[]): string {
  if (!span) return isTransient ? 'follows' : 'gone';
  return reasons.length > 0 ? 'defect' : lookOf(span);
}
