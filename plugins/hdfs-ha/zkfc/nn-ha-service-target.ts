/** `org.apache.hadoop.hdfs.tools.NNHAServiceTarget`: a NameNode as an HA service. */

import { illegalArgument } from '../../../core/stdlib/java/index.ts';
import {
  badFencingConfiguration,
  type Fencer,
  fencerFor,
  type HAContext,
  HAServiceTarget,
  JavaException,
  type NetAddress,
  socketAddressText,
} from '../../hadoop-common/api.ts';
import { hdfsKeys } from '../keys/index.ts';
import {
  nameNodeLifelineAddress,
  nameNodeServiceAddress,
  nameserviceIds,
  onlyNameserviceId,
} from '../nameservices.ts';

export class NNHAServiceTarget extends HAServiceTarget {
  readonly nameserviceId: string;
  readonly address: NetAddress;
  override readonly healthMonitorAddress: NetAddress | undefined;
  readonly isAutoFailoverEnabled: boolean;
  override readonly supportsObserver = true;
  override readonly principalKey = 'dfs.namenode.kerberos.principal';
  override readonly fencer: Fencer | undefined = undefined;
  private readonly fencingError: JavaException | undefined;
  /** From the configuration, or from the znode that the target's controller wrote. */
  zkfcPort: number;

  /** @throws JavaException IllegalArgumentException for ids without an address */
  constructor(
    context: HAContext,
    nameserviceId: string | undefined,
    readonly nameNodeId: string,
  ) {
    super(context);
    const { conf } = context;
    const ns = nameserviceId ?? onlyNameserviceId(conf);
    if (ns === undefined) throw undetermined(nameserviceIds(conf));

    const address = nameNodeServiceAddress(conf, ns, nameNodeId);
    if (!address) {
      throw illegalArgument(`Unable to determine service address for namenode '${nameNodeId}'`);
    }

    this.nameserviceId = ns;
    this.address = address;
    this.healthMonitorAddress = nameNodeLifelineAddress(conf, ns, nameNodeId);

    const ids = [ns, nameNodeId];
    this.isAutoFailoverEnabled = conf.read(hdfsKeys['dfs.ha.automatic-failover.enabled'], ...ids);
    this.zkfcPort = conf.read(hdfsKeys['dfs.ha.zkfc.port'], ...ids);

    const methods = conf.read(hdfsKeys['dfs.ha.fencing.methods'], ...ids);
    try {
      if (methods !== undefined) this.fencer = fencerFor(context, methods);
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      this.fencingError = error;
    }
  }

  override get zkfcAddress(): NetAddress {
    return { host: this.address.host, port: this.zkfcPort };
  }

  override get fencingProblem(): JavaException | undefined {
    if (this.fencer) return undefined;
    return this.fencingError ?? badFencingConfiguration(`No fencer configured for ${this}`);
  }

  override fencingParameters(): Map<string, string> {
    return super
      .fencingParameters()
      .set('nameserviceid', this.nameserviceId)
      .set('namenodeid', this.nameNodeId);
  }

  override toString(): string {
    const shown = this.healthMonitorAddress ?? this.address;
    return `NameNode at ${socketAddressText(this.context.sys, shown)}`;
  }
}

function undetermined(ids: readonly string[]): JavaException {
  const several = ` This is an HA configuration with multiple name services configured. dfs.nameservices is set to [${ids.join(', ')}]. Please re-run with the -ns option.`;
  return illegalArgument(
    `Unable to determine the name service ID.${ids.length > 1 ? several : ''}`,
  );
}
