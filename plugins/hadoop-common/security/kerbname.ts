/** `org.apache.hadoop.security.HadoopKerberosName` (`hadoop kerbname`): prints the short name of each principal. */

import type { CommandDefinition } from '../../../core/plugin/index.ts';
import { Krb5Conf } from '../../../core/plugin/kerberos.ts';
import { Configuration } from '../conf/configuration.ts';
import { commonKeys } from '../keys.ts';
import { COMMAND_STARTUP } from '../scripts/timing.ts';
import { AuthToLocal } from './auth-to-local.ts';

export const kerbname: CommandDefinition = {
  summary: 'Shows which user each principal maps to: hadoop kerbname',
  usage: 'hadoop kerbname PRINCIPAL...',
  jvm: true,
  startup: COMMAND_STARTUP,
  main(sys, names) {
    const text = Configuration.load(sys).read(commonKeys['hadoop.security.auth_to_local']);
    const rules = new AuthToLocal(text, Krb5Conf.load(sys.disk).defaultRealm ?? '');
    for (const name of names) sys.print(`Name: ${name} to ${rules.userOf(name)}`);
  },
};
