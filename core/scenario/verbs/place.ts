/** Parses a step's `host` and `terminal` keys, which determine where its command runs. */

import { msg } from '../../base/errors/message.ts';
import { describeSelector, type Selector } from '../../plugin/matchers/selector.ts';
import { nearest } from '../../plugin/values/names.ts';
import type { MapNode } from '../../plugin/values/source.ts';
import { WRONG_HOST_KEYS } from '../grammar/wrong-keys.ts';
import type { StepBase } from '../step-parts.ts';
import type { Scope } from '../validate/scope.ts';
import { entryOf } from '../validate/shape.ts';

interface StepWithHost {
  readonly beside: {
    readonly host?: Selector | undefined;
    readonly terminal?: string | undefined;
  };
  readonly map: MapNode;
  readonly base: StepBase;
}

export function readStepHost(step: StepWithHost, scope: Scope): Selector | undefined {
  const { beside, map, base } = step;
  if (entryOf(map, 'terminal')) return readStepTerminal(step, scope)?.host;
  // Do not report a missing `host` if the key is merely misspelt, since the typo has already been reported.
  const isMisspelt = map.entries.some(
    ({ key }) => WRONG_HOST_KEYS.includes(key) || (key !== 'host' && nearest(key, ['host'])),
  );
  if (entryOf(map, 'host') || isMisspelt) return beside.host;
  const where = msg`[the-step] the step \`${base.title}\``;
  const parameters = { where, key: 'host', example: scope.hosts[0] ?? 'm1' };
  return scope.report('language/missing-key', parameters, map.entries[0]?.keyAt ?? map.at);
}

interface Terminal {
  readonly terminal: string;
  readonly host: Selector;
}

/**
 * Returns the step's named terminal and its host. The first step that names a terminal opens it, and must select a
 * single host. Later steps may omit `host` or repeat the same selector, but cannot name another.
 */
export function readStepTerminal(
  { beside, map }: StepWithHost,
  scope: Scope,
): Terminal | undefined {
  const { terminal, host } = beside;
  const at = entryOf(map, 'terminal')?.value.at;
  const hostAt = entryOf(map, 'host')?.value.at;
  if (terminal === undefined || !at) return undefined;

  const opened = scope.terminal(terminal);
  if (opened === undefined) {
    if (!scope.openTerminal(terminal, host, at)) return undefined;
    if (!hostAt) {
      const where = msg`[first-step-terminal] the first step in the terminal \`${terminal}\``;
      const parameters = { where, key: 'host', example: scope.hosts[0] ?? 'm1' };
      return scope.report('language/missing-key', parameters, at);
    }
    if (!host || isOneHost(host)) return host && { terminal, host };
    const text = `\`${describeSelector(host)}\``;
    return scope.report('language/terminal-hosts', { name: terminal, text }, hostAt);
  }

  scope.useTerminal(terminal, at);
  // Report nothing more if the terminal's or this step's host was invalid, since that is already reported.
  if (!opened.host || (hostAt && !host)) return undefined;
  if (hostAt && host && describeSelector(host) !== describeSelector(opened.host)) {
    const parameters = { name: terminal, host: describeSelector(opened.host) };
    return scope.report('language/terminal-elsewhere', parameters, hostAt);
  }
  return { terminal, host: opened.host };
}

function isOneHost(host: Selector): boolean {
  if (host.kind === 'role') return host.quantifier === 'one' || host.quantifier === 'any';
  return host.kind === 'host' || host.kind === 'bound';
}
