/** The variables from which the scripts of Hadoop and HBase build the Java options of a daemon. */

import type { JavaVariables } from '../../../core/stdlib/java/index.ts';

const HEAP = ['HADOOP_HEAPSIZE_MAX', 'HADOOP_HEAPSIZE'];

/** In Hadoop 3, a variable with the name of Hadoop 2 replaces its successor. @param command such as `hdfs namenode` */
export function javaVariables(command: string): JavaVariables {
  const [script, daemon] = command.toUpperCase().split(' ');
  const own = [`HADOOP_${daemon}_OPTS`, `${script}_${daemon}_OPTS`];

  switch (script) {
    case 'HBASE':
      return {
        options: [['HBASE_OPTS'], ['SERVER_GC_OPTS'], [`HBASE_${daemon}_OPTS`]],
        heap: ['HBASE_HEAPSIZE'],
      };
    case 'YARN':
      return {
        options: [['YARN_OPTS', 'HADOOP_OPTS'], own],
        heap: [`YARN_${daemon}_HEAPSIZE`, ...HEAP],
      };
    case 'MAPRED':
      return {
        options: [['HADOOP_OPTS'], [`HADOOP_JOB_${daemon}_OPTS`, ...own]],
        heap: [`HADOOP_JOB_${daemon}_HEAPSIZE`, ...HEAP],
      };
    default:
      return { options: [['HADOOP_OPTS'], own], heap: HEAP };
  }
}

export function javaVariablesOfHadoop2(command: string): JavaVariables {
  const [script, daemon] = command.toUpperCase().split(' ');
  const family = script === 'YARN' ? script : 'HADOOP';
  const own = `${script === 'MAPRED' ? 'HADOOP_JOB' : family}_${daemon}`;
  return {
    options: [[`${family}_OPTS`], [`${own}_OPTS`]],
    heap: [...(script === 'HDFS' ? [] : [`${own}_HEAPSIZE`]), `${family}_HEAPSIZE`],
    isHeapInMegabytes: true,
  };
}
