/** Colon commands that inject and heal faults. They are shorthands for the scenario language's fault steps. */

import { msg, type Text } from '../../../core/base/errors/message.ts';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { didYouMean, findHostByName } from '../../../core/plugin/values/names.ts';
import { formatList } from '../../../core/plugin/values/problem.ts';
import {
  type ColonCommand,
  type ColonContext,
  commandUnavailableError,
  type ShellAction,
  throwUsage,
  unknownWordError,
} from './colon-command.ts';
import { unusedName } from './location.ts';
import { parseHostList, readPlainMap, type TypedStepData, takeModifiers } from './plain-step.ts';

/** The default handle of a fault, by fault type. Types that are not listed use the type itself. */
const HANDLES: Readonly<Record<string, string>> = { partition: 'cut', 'power-off': 'off' };
const NAME_AND_OPTIONS = /^(\S+?)(?:\s*,\s*|\s+)(\S.*)$/s;
const PLUGIN_PREFIX = /^.*\//;

function processFault(name: string, about: Text): ColonCommand {
  return {
    name,
    usage: `:${name} [m1] QuorumPeerMain`,
    about,
    read(argument, context) {
      const { rest: words, modifiers } = takeModifiers(argument, ['for']);
      const [first = '', ...laterWords] = words.split(/\s+/);
      if (first === '')
        throwUsage(this, msg`[needs-process-jps] needs a process, as \`jps\` prints it`);

      const isHost =
        findHostByName(first, context.hosts) !== undefined ||
        context.place.names.some(([bound, kind]) => bound === first && kind === 'selector');
      if (!isHost) return faultAction({ fault: name, process: words, ...modifiers }, context);

      if (laterWords.length === 0 && !context.hasMembers)
        throwUsage(this, msg`[needs-process] needs a process of \`${first}\``);
      const process = laterWords.join(' ') || 'each member';
      const host = (context.hasMembers && findHostByName(first, context.hosts)) || first;
      return faultAction({ fault: name, process, host, ...modifiers }, context);
    },
  };
}

export const FAULT_COMMANDS: readonly ColonCommand[] = [
  processFault('kill', msg`[kill-process-sigkill] Kill a process (SIGKILL)`),
  processFault('stop', msg`[help-stop] Terminate a process (SIGTERM)`),
  processFault('restart', msg`[help-restart] Stop a daemon, and start it again`),
  processFault('pause', msg`[help-pause] Suspend a process (SIGSTOP) until healed`),
  {
    name: 'power-off',
    usage: ':power-off m1 [for 30s]',
    about: msg`[power-off-host] Power off a host`,
    read(argument, context) {
      const { rest: host, modifiers } = takeModifiers(argument, ['for']);
      if (host === '') throwUsage(this, msg`[needs-host] needs a host`);
      return faultAction({ fault: 'power-off', host: parseHostList(host), ...modifiers }, context);
    },
  },
  {
    name: 'power-on',
    usage: ':power-on m1',
    about: msg`[power-host] Power on a host`,
    needs: msg`[needs-host] needs a host`,
    read(host, { steps, place }) {
      const activePowerOffs = steps.filter(
        (step) => step.fault === 'power-off' && place.lasting.includes(String(step.as)),
      );
      const active = activePowerOffs.findLast((step) => step.host === host);
      if (!active) throw new QuorateError('shell/has-power', { host });
      return { kind: 'step', step: { heal: active.as! } };
    },
  },
  {
    name: 'cut',
    usage: ':cut m1 from rest [for 30s]',
    about: msg`[cut-network-between] Cut the network between hosts`,
    read(argument, context) {
      const { rest: hosts, modifiers } = takeModifiers(argument, ['for']);
      const groups = hosts.split(/\s+from\s+/);
      if (groups.length < 2 || groups.includes(''))
        throwUsage(this, msg`[needs-two-sides] needs two sides`);
      return faultAction(
        { fault: 'partition', between: groups.map(parseHostList), ...modifiers },
        context,
      );
    },
  },
  {
    name: 'heal',
    usage: ':heal [all | name]',
    about: msg`[end-fault-name] End a fault by its name, or all; \`everything\` also starts the daemons`,
    read(argument, { place }) {
      const name = argument === '' ? 'all' : argument;
      if (name === 'daemons' || name === 'everything')
        return { kind: 'step', step: { heal: name } };
      if (place.lasting.length === 0)
        throw commandUnavailableError('heal', msg`[no-active-fault] no fault is active`);
      const healable = ['all', ...place.lasting];
      if (healable.includes(name)) return { kind: 'step', step: { heal: name } };
      const hint = didYouMean(name, healable) ?? msg`[there-are] there are ${formatList(healable)}`;
      throw unknownWordError('language/unknown-handle', { name }, hint);
    },
  },
  {
    name: 'fault',
    usage: ':fault disk, host: m1, is: full',
    about: msg`[any-fault-options] Any fault, with options as in a scenario`,
    read(argument, context) {
      const faults = Object.keys(context.words.faults);
      if (argument === '')
        throwUsage(this, msg`[needs-fault] needs a fault: ${formatList(faults, 'or')}`);
      const [, name = argument, options = ''] = NAME_AND_OPTIONS.exec(argument) ?? [];
      const map = readPlainMap(`fault: ${name}${options === '' ? '' : `, ${options}`}`);
      return faultAction(map, context);
    },
  },
];

/** Builds a fault step. A fault that persists gets a handle, by which `:heal` can refer to it. */
function faultAction(step: TypedStepData, { words, place, hosts }: ColonContext): ShellAction {
  const name = String(step.fault);
  const lasts = Object.hasOwn(words.faults, name) && words.faults[name]!.lasts;
  if (!lasts || step.as !== undefined) return { kind: 'step', step };
  const handle = unusedName(HANDLES[name] ?? name.replace(PLUGIN_PREFIX, ''), place, hosts);
  return { kind: 'step', step: { ...step, as: handle } };
}
