/** Trace events of the operating system, for reports and checks. */

import { t } from '../../core/plugin/index.ts';

const program = t.text({ about: 'the name of the program', among: 'programs' });
const terminal = t.text({ about: 'the name of the terminal' });
const workload = t.text({ about: 'the name of the workload in the scenario' });
const status = t.int({ about: 'the exit status of the container' });
const line = t.int({ about: 'the number of the typed line' });
const operation = t.int({ about: 'the number of the operation' });

export const events = {
  'host/booted': t.event({}, () => 'is powered on'),
  'host/powered-off': t.event({}, () => 'loses power', { importance: 'high' }),
  'process/started': t.event(
    {
      program,
      role: t.bool({ about: 'whether it is the daemon of a role' }),
      jvm: t.bool({ about: 'whether `jps` lists it' }),
      ppid: t.int({ about: 'the process that started it' }),
      argv: t.list(t.text(), { about: 'the command line, starting with the program' }),
      terminal,
    },
    ({ program, argv }) =>
      `starts${argv.length > 1 ? `: ${program} ${argv.slice(1).join(' ')}` : ''}`,
  ),
  'process/exited': t.event(
    {
      program,
      code: t.int({ about: 'the exit status' }),
      signal: t.text({
        about: 'the signal that ended it, such as `KILL`; empty if none',
        among: ['', 'TERM', 'KILL', 'INT', 'HUP', 'POWER'],
      }),
    },
    ({ code, signal }) => {
      if (signal === 'POWER') return 'dies in the power failure';
      return signal ? `is killed by SIG${signal}` : `exits with status ${code}`;
    },
    { importance: 'high' },
  ),
  'process/restarted': t.event(
    { program, status },
    ({ status }) => `is restarted by its policy, after status ${status}`,
    { importance: 'high' },
  ),
  'process/given-up': t.event(
    { program, status },
    () => 'stays down, since its restart policy has no retries left',
    { importance: 'high' },
  ),
  'process/stopped': t.event({ program }, () => 'is paused', { importance: 'high' }),
  'process/continued': t.event({ program }, () => 'continues'),
  'process/timed-out': t.event(
    {
      label: t.text({ about: 'what the process waited for' }),
      key: t.text({ about: 'the configuration property that sets the time' }),
      ms: t.int({ about: 'the time in milliseconds; 0 is no limit' }),
    },
    (data) => {
      const { label, ms } = data;
      // A report adds `awaited` if the timeout has a description.
      if ('awaited' in data)
        return ms === 0
          ? `waits indefinitely for ${data.awaited}`
          : `times out waiting for ${data.awaited}`;
      return ms === 0 ? `waits indefinitely (${label})` : `times out (${label})`;
    },
    { importance: 'high' },
  ),
  'role/state': t.event(
    {
      role: t.text({ about: 'the role, as `jps` prints it', among: 'roles' }),
      state: t.text({ about: 'the new state', among: 'states' }),
      rank: t.int({ about: 'if several processes claim the state, the highest rank wins' }),
    },
    ({ state }) => `is ${state}`,
  ),
  'process/refused': t.event(
    {
      name: t.text({ about: 'the command, option, route, call or key' }),
      terminal: t.text({ about: 'the terminal of the process; empty for a daemon' }),
      harm: t.text({ about: 'the command, if it would have done harm', optional: true }),
    },
    ({ name }) => `${name} is rejected because it is not modelled`,
  ),
  'file/edited': t.event(
    {
      id: t.int({ about: 'the number of the change' }),
      path: t.text({ about: 'the absolute path of the file' }),
      error: t.text({ about: 'why it could not be saved; empty if it was' }),
    },
    ({ path, error }) => (error ? `${path} could not be saved: ${error}` : `${path} is saved`),
  ),
  'terminal/waits': t.event(
    { terminal, id: line, program },
    ({ program }) => `${program} waits for input`,
  ),
  'terminal/line-ended': t.event(
    {
      terminal,
      id: line,
      code: t.int({ about: 'the exit status' }),
      prompt: t.text({ about: 'the prompt that comes next' }),
    },
    ({ code }) => `the command exits with status ${code}`,
  ),
  'workload/started': t.event({ workload }, ({ workload }) => `${workload} starts`),
  'workload/begun': t.event(
    {
      workload,
      id: operation,
      what: t.text({ about: 'the operation' }),
      client: t.text({ about: 'in a history: who sends it', optional: true }),
      input: t.text({ about: 'in a history: its input, as JSON', optional: true }),
    },
    ({ workload, what }) => `${workload} starts to ${what}`,
  ),
  'workload/ended': t.event(
    {
      workload,
      id: operation,
      end: t.text({
        about: '`acknowledged`, `failed` or `unknown`',
        among: ['acknowledged', 'failed', 'unknown'],
      }),
      why: t.text({ about: 'why it failed, or why the result is unknown' }),
      output: t.text({ about: 'in a history: its output, as JSON', optional: true }),
    },
    ({ workload, id, end, why, ...added }) => {
      const how = { unknown: 'is not confirmed', failed: 'fails' }[end] ?? `is ${end}`;
      // A report adds `what` from the operation's `workload/begun`, if the trace has that event.
      const subject = 'what' in added ? `\`${added.what}\`` : `operation ${id}`;
      return `${subject} in workload \`${workload}\` ${how}${why && `: ${why}`}`;
    },
  ),
  'workload/stopping': t.event({ workload }, ({ workload }) => `${workload} is asked to stop`),
  'workload/verifying': t.event(
    { workload },
    ({ workload }) => `${workload} begins to verify its data`,
  ),
  'workload/verified': t.event(
    { workload, lost: t.int({ about: 'acknowledged operations that were not found' }) },
    ({ workload, lost }) => (lost === 0 ? `${workload} lost nothing` : `${workload} lost ${lost}`),
  ),
  'workload/measured': t.event(
    {
      workload,
      measure: t.text({ about: 'the name of the metric' }),
      value: t.int({ about: 'the value' }),
    },
    ({ workload, measure, value }) => `${workload}.${measure} is ${value}`,
  ),
  'unit-controlled': t.event(
    {
      role: t.text({ about: 'the role that the systemd unit runs', among: 'roles' }),
      action: t.text({
        about: '`start`, `stop`, `restart`, `enable` or `disable`',
        among: ['start', 'stop', 'restart', 'enable', 'disable'],
      }),
    },
    ({ role, action }) => `runs systemctl ${action} for ${role}`,
  ),
  'shutdown-asked': t.event(
    {
      action: t.text({
        about: '`reboot`, `poweroff`, or `cancel` for one that was scheduled',
        among: ['reboot', 'poweroff', 'cancel'],
      }),
      ms: t.int({ about: 'the time until it begins, in milliseconds' }),
      force: t.bool({ about: 'whether the daemons are not stopped first' }),
    },
    ({ action }) => (action === 'cancel' ? 'cancels the shutdown' : `requests a ${action}`),
    { importance: 'high' },
  ),
  'power-cut-asked': t.event(
    { address: t.text({ about: 'the address of the host' }) },
    ({ address }) => `cuts the power of ${address}`,
    { importance: 'high' },
  ),
  'fault/fired': t.event(
    { id: t.text({ about: 'the fault' }) },
    ({ id }) => `the fault ${id} is triggered`,
  ),
};
