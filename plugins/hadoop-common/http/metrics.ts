/** The beans of a daemon, which `/jmx` shows. Beans of `metrics2` are also shown at `/prom`. */

export interface Bean {
  /** `Hadoop:service=NameNode,name=NameNodeStatus` */
  readonly name: string;
  readonly modelerType: string;
  /** Called only if a request asks for the bean. Undefined attributes are left out. */
  readonly attributes: () => Readonly<Record<string, unknown>>;
  /** Names that Apache's release lacks, and that a vendor's build is assumed to have. */
  readonly backported?: readonly string[];
  /** Set if the bean is a `metrics2` source, which `/prom` also exports. */
  readonly record?: MetricsRecord;
}

export interface MetricsRecord {
  /** The first part of the names at `/prom`: `FSNamesystem`. */
  readonly name: string;
  /** The names of the metrics that are counters. All other metrics are gauges. */
  readonly counters?: readonly string[];
}

/**
 * @param name `Hadoop:service=NameNode,name=FSNamesystem`
 * @param attributes returns the tags, such as `tag.Context`, followed by the metrics
 */
export function metricsBean(
  name: string,
  record: MetricsRecord,
  attributes: Bean['attributes'],
): Bean {
  return { name, modelerType: name.slice(name.indexOf('name=') + 5), attributes, record };
}
