/** Keys of the balancer and the mover. The keys that the balancer logs come first, in that order. */

import {
  duration,
  type HadoopFacts,
  int,
  intMs,
  keysWith,
  ms,
  NO_DAEMON,
  rule,
  size,
} from '../../hadoop-common/api.ts';

const USUAL_FACTS: HadoopFacts = {
  readBy: ['clients'],
  reloadedBy: NO_DAEMON,
  onChange: rule.untried,
};

export const balancerKeys = keysWith(USUAL_FACTS, 'hdfs-site.xml', {
  'dfs.namenode.get-blocks.max-qps': int(
    20,
    'maximum number of block lists that the balancer requests per second',
    { inert: true },
  ),
  'dfs.balancer.movedWinWidth': ms(
    5_400_000,
    'how long the balancer waits before moving the same block again',
    { inert: true },
  ),
  'dfs.balancer.moverThreads': int(1_000, 'number of blocks that the balancer moves concurrently'),
  'dfs.balancer.dispatcherThreads': int(
    200,
    'number of DataNodes that the balancer takes blocks from concurrently',
    { inert: true },
  ),
  'dfs.balancer.getBlocks.size': size(
    '2147483648',
    'total bytes in each block list that the balancer requests',
  ),
  'dfs.balancer.getBlocks.min-block-size': size(
    '10485760',
    'size of the smallest block that the balancer moves',
  ),
  'dfs.balancer.max-size-to-move': size(
    '10737418240',
    'maximum bytes that a DataNode sends or receives per balancer iteration',
  ),
  'dfs.balancer.block-move.timeout': intMs(
    0,
    'timeout for the balancer to move a block; 0 means no timeout',
  ),
  'dfs.balancer.max-no-move-interval': intMs(
    60_000,
    'time without a move after which the balancer skips a DataNode until the next iteration',
  ),
  'dfs.balancer.max-iteration-time': ms(1_200_000, 'maximum duration of a balancer iteration'),
  'dfs.balancer.service.interval': duration(
    '5m',
    'ms',
    'interval between runs of `hdfs balancer -asService`',
  ),
  'dfs.balancer.service.retries.on.exception': int(
    5,
    'number of failed runs after which `hdfs balancer -asService` exits',
  ),
  'dfs.mover.moverThreads': int(1_000, 'number of blocks that the mover moves concurrently', {
    readBy: ['NameNode', 'clients'],
  }),
  'dfs.mover.retry.max.attempts': int(
    10,
    'number of rounds in which every move fails before the mover gives up',
  ),
});
