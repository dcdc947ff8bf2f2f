/** systemctl and service: hosts have `sshd`, and what plugins install. A firewall is missing, as it often is. */

import { type Command, command } from '../lib/command.ts';
import { NotModelled } from '../lib/not-modelled.ts';
import { processOf, readUnit, type ServiceUnit, startUnit, stopUnit } from '../lib/service-unit.ts';
import type { System } from '../lib/system.ts';

const SSHD = /^(ssh|sshd)(\.service)?$/;
/** What `--now` adds. */
const NOW = new Map([
  ['enable', 'start'],
  ['disable', 'stop'],
]);

export const systemctl = command({
  name: 'systemctl',
  summary: 'Controls services: sshd, and krb5kdc on a KDC',
  usage: 'systemctl start|stop|restart|status|is-active|enable|disable [--now] UNIT...',
  async main(sys, args) {
    const [action = '', ...units] = args.filter((word) => !word.startsWith('-'));
    if (units.length === 0) throw new NotModelled('the list of all units');
    const next = args.includes('--now') ? NOW.get(action) : undefined;
    let code = 0;
    for (const unit of units) {
      const first = await control(sys, action, unit);
      const second = first === 0 && next ? await control(sys, next, unit) : 0;
      code = Math.max(code, first, second);
    }
    return code;
  },
});

export const service: Command = command({
  name: 'service',
  summary: 'Controls a service, as systemctl does',
  usage: 'service UNIT start|stop|restart|status',
  main(sys, args) {
    const [unit, action] = args;
    if (unit === undefined || action === undefined) {
      return sys.fail(
        1,
        'Usage: service < option > | --status-all | [ service_name [ command | --full-restart ] ]',
      );
    }
    return control(sys, action, unit);
  },
});

/** Also lets the sshd of a host that has just booted get ready for the signal. */
const RELOAD_MS = 50;

async function control(sys: System, action: string, name: string): Promise<number> {
  const unit = /\.\w+$/.test(name) ? name : `${name}.service`;
  const installed = readUnit(sys, unit);
  if (installed) return controlUnit(sys, action, installed);
  const isThere = SSHD.test(name);
  const sshd = isThere ? processOf(sys, { start: 'sshd' }) : undefined;
  switch (action) {
    case 'is-active':
      sys.print(sshd ? 'active' : 'inactive');
      return sshd ? 0 : 3;
    case 'status':
      if (!isThere) return sys.fail(4, `Unit ${unit} could not be found.`);
      sys.print(`${sshd ? '●' : '○'} ssh.service - OpenBSD Secure Shell server`);
      sys.print(`     Active: ${sshd ? 'active (running)' : 'inactive (dead)'}`);
      return sshd ? 0 : 3;
    case 'enable':
    case 'disable':
      if (isThere) return 0;
      return sys.fail(1, `Failed to ${action} unit: Unit file ${unit} does not exist.`);
    case 'start':
    case 'restart':
    case 'reload':
      if (!isThere) return sys.fail(5, `Failed to ${action} ${unit}: Unit ${unit} not found.`);
      if (sys.user !== 'root') return sys.fail(1, `Failed to ${action} ${unit}: Access denied`);
      // Sessions outlive a restart, so it has the effect of a reload.
      if (!sshd)
        sys.spawnProgram('sshd', ['sshd'], {
          cwd: '/',
          detached: true,
          stdin: 'null',
          stdout: 'null',
          stderr: 'null',
        });
      await sys.sleep(RELOAD_MS);
      if (sshd && action !== 'start') sys.kill(sshd.pid, 'HUP');
      return 0;
    case 'stop':
      if (isThere) throw new NotModelled('a host without sshd');
      return sys.fail(5, `Failed to stop ${unit}: Unit ${unit} not loaded.`);
    default:
      throw new NotModelled(`the action ${action}`);
  }
}

async function controlUnit(sys: System, action: string, unit: ServiceUnit): Promise<number> {
  const running = processOf(sys, unit);
  switch (action) {
    case 'is-active':
      sys.print(running ? 'active' : 'inactive');
      return running ? 0 : 3;
    case 'status':
      sys.print(`${running ? '●' : '○'} ${unit.name} - ${unit.description}
     Loaded: loaded (${unit.path}; enabled; preset: enabled)
     Active: ${running ? 'active (running)' : 'inactive (dead)'}`);
      if (running) sys.print(`   Main PID: ${running.pid} (${running.program})`);
      return running ? 0 : 3;
    case 'enable':
    case 'disable':
      return 0;
    case 'stop':
      await stopUnit(sys, unit);
      return 0;
    case 'start':
    case 'restart':
      if (action === 'restart') await stopUnit(sys, unit);
      if (await startUnit(sys, unit)) return 0;
      return sys.fail(
        1,
        `Job for ${unit.name} failed because the control process exited with error code.
See "systemctl status ${unit.name}" and "journalctl -xeu ${unit.name}" for details.`,
      );
    default:
      throw new NotModelled(`the action ${action}`);
  }
}
