/** jps: lists this host's Java processes, including itself. Sorts by pid, whereas the JDK's order is arbitrary. */

import type { ProcessInfo } from '../../../core/plugin/internal.ts';
import { command } from '../lib/command.ts';
import { NotModelled } from '../lib/errors.ts';
import { isJava, type JavaCommand, javaCommandOf, sortedProcesses } from '../lib/process-table.ts';
import { markPids } from '../lib/signals.ts';

const JPS_CLASS = 'jdk.jcmd/sun.tools.jps.Jps';
const CLASS_PATH_OPTIONS = ['-cp', '-classpath'];

export const jps = command({
  name: 'jps',
  summary: 'Lists the Java processes on this host',
  usage: 'jps [-q] [-mlv]',
  jvm: true,
  startup: { minMs: 150, maxMs: 400 },
  options: { flags: 'qmlv' },
  main(sys, options) {
    if (options.operands.length > 0) throw new NotModelled('another host');

    const processes = sortedProcesses(sys).filter(
      (info) => isJava(info) && (info.user === sys.user || sys.user === 'root'),
    );
    markPids(
      sys,
      processes.map(({ pid }) => pid),
      'jvm',
    );

    for (const process of processes) {
      const { pid } = process;
      const { java, mainClass, args } = javaCommandOf(process) ?? commandInArguments(process);
      const className = pid === sys.pid ? JPS_CLASS : mainClass;
      const words = [String(pid)];
      if (!options.has('q')) {
        words.push(options.has('l') ? className : className.slice(className.lastIndexOf('.') + 1));
        if (options.has('m')) words.push(...args);
        if (options.has('v')) words.push(...optionsOfJvm(java));
      }
      sys.print(words.join(' '));
    }
  },
});

/** For a user's role: finds the main class in arguments such as `Main -Xmx… org.example.Main args…`. */
function commandInArguments({ program, argv }: ProcessInfo): JavaCommand {
  const named = argv.findIndex((word) => word.endsWith(`.${program}`));
  const main = named < 0 ? argv.indexOf(program) : named;
  const options = argv.slice(1, Math.max(1, main)).filter((word) => word.startsWith('-'));
  return {
    java: ['java', ...options],
    mainClass: argv[main] ?? program,
    args: argv.slice(Math.max(0, main) + 1),
  };
}

/** The launcher keeps the class path to itself. */
function optionsOfJvm([, ...words]: readonly string[]): string[] {
  const isClassPathOption = (word = '') => CLASS_PATH_OPTIONS.includes(word);
  return words.filter((word, at) => !isClassPathOption(word) && !isClassPathOption(words[at - 1]));
}
