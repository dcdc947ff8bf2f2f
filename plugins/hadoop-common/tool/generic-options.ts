/** `ToolRunner` and `GenericOptionsParser`: options before a command's own arguments. */

import type { System } from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';
import { resolvePath } from '../../zookeeper/api.ts';
import { Configuration } from '../conf/configuration.ts';
import type { HadoopSite } from '../conf/hadoop-site.ts';
import { noteKeysWithoutEffect } from '../conf/keys-without-effect.ts';

/** Exit code of a Java program that returns -1. */
export const FAILED = 255;

/** The help for the options that every Hadoop tool takes. */
export const GENERIC_USAGE = `Generic options supported are:
-conf <configuration file>          read this file too
-D <property=value>                 set a key for this call
-fs <file:///|hdfs://namenode:port> the same as -D fs.defaultFS=...
-jt <local|resourcemanager:port>    without effect
-files <file1,...>                  files that the tasks of a job get
-libjars <jar1,...>                 without effect
-archives <archive1,...>            without effect

The general command line syntax is:
command [genericOptions] [commandOptions]

`;

/** Options for jobs, which are accepted without effect. */
const FOR_JOBS = ['-jt', '-libjars', '-archives'];

/** Loads the configuration of a command and returns its remaining arguments. */
export function configureTool(
  sys: System,
  args: readonly string[],
  ...sites: readonly HadoopSite[]
): { readonly conf: Configuration; readonly args: readonly string[] } {
  const conf = Configuration.load(sys, ...sites);
  return { conf, args: applyGenericOptions(sys, conf, args) };
}

/** Changes a configuration by generic options and returns the remaining arguments. */
export function applyGenericOptions(
  sys: System,
  conf: Configuration,
  args: readonly string[],
): readonly string[] {
  // Collect the properties and apply them last, so that they override `-conf` files in any argument order.
  const properties: string[] = [];
  let at = 0;
  for (; at < args.length; at++) {
    const word = args[at] as string;
    if (/^-D.+=/.test(word)) properties.push(word.slice(2));
    else if (word === '-D') properties.push(args[++at] ?? '');
    else if (word === '-fs') properties.push(`fs.defaultFS=${args[++at] ?? ''}`);
    else if (word === '-conf') conf.addFile(sys, resolvePath(sys.cwd, args[++at] ?? ''));
    else if (word === '-files') conf.set('tmpfiles', args[++at] ?? '');
    else if (FOR_JOBS.includes(word)) {
      sys.caveat({ notModelled: word, what: msg`[not-used] \`${args[++at] ?? ''}\` is not used` });
    } else break;
  }

  for (const property of properties) {
    const equals = property.indexOf('=');
    if (equals > 0) conf.set(property.slice(0, equals), property.slice(equals + 1));
  }

  noteKeysWithoutEffect({ conf, sys });
  return args.slice(at);
}
