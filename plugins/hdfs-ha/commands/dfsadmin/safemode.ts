/** `hdfs dfsadmin -safemode`, on every NameNode of a nameservice. */

import { msg, reportRejection } from '../../../../core/plugin/internal.ts';
import type { SafeModeAction } from '../../protocols/client-protocol.ts';
import { pollPause } from '../poll-pause.ts';
import { type AdminCommand, allNameNodes } from './admin.ts';

/** Polling interval of `wait`. */
const WAIT_MS = 5_000;
const USAGE = '[-safemode enter | leave | get | wait | forceExit]';

const ACTIONS: Readonly<Record<string, SafeModeAction>> = {
  enter: 'SAFEMODE_ENTER',
  leave: 'SAFEMODE_LEAVE',
  get: 'SAFEMODE_GET',
  wait: 'SAFEMODE_GET',
  forceexit: 'SAFEMODE_FORCE_EXIT',
};

export const safemode: AdminCommand = {
  arity: [1, 1],
  usage: USAGE,
  async run(context, [word = '']) {
    const { sys, client } = context;
    const action = ACTIONS[word.toLowerCase()];
    if (!action) {
      const usage = `Usage: hdfs dfsadmin ${USAGE}`;
      reportRejection(sys, `hdfs dfsadmin -safemode ${word}`, usage);
      return sys.fail(0, usage);
    }

    for (const { name, proxy } of allNameNodes(context) ?? [{ name: '', proxy: client.namenode }]) {
      let isOn = await proxy.setSafeMode({ action, isChecked: false });
      while (isOn && word.toLowerCase() === 'wait') {
        await pollPause(sys, WAIT_MS, {
          message: msg`[safemode-waits] is waiting for a NameNode to leave safe mode`,
        });
        isOn = await proxy.setSafeMode({ action, isChecked: false });
      }
      // Safe mode ends by itself after a start.
      if (isOn) sys.reportTransient?.('phase');
      sys.print(`Safe mode is ${isOn ? 'ON' : 'OFF'}${name && ` in ${name}`}`);
    }
  },
};
