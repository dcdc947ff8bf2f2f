/** The hint that a NodeManager adds to the diagnostics of a container that did not find MapReduce. */

const ERROR = 'Error: Could not find or load main class';
const HOME =
  '  <value>HADOOP_MAPRED_HOME=${full path of your hadoop distribution directory}</value>';
const KEYS = ['yarn.app.mapreduce.am.env', 'mapreduce.map.env', 'mapreduce.reduce.env'];

export function classPathAdvice(errors: string): string {
  if (!errors.includes(`${ERROR} org.apache.hadoop.mapreduce`)) return '';
  const properties = KEYS.map((key) => `<property>\n  <name>${key}</name>\n${HOME}\n</property>\n`);
  return `Please check whether your <HADOOP_HOME>/etc/hadoop/mapred-site.xml contains the below configuration:\n${properties.join('')}`;
}
