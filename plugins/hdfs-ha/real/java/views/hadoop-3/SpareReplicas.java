// Finds blocks without a spare replica that the replication queues do not list, as `spare-replicas.ts` does in the simulation.
package quorate;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.hadoop.hdfs.protocol.Block;
import org.apache.hadoop.hdfs.protocol.HdfsConstants.DatanodeReportType;
import org.apache.hadoop.hdfs.server.blockmanagement.BlockInfo;
import org.apache.hadoop.hdfs.server.blockmanagement.BlockInfoStriped;
import org.apache.hadoop.hdfs.server.blockmanagement.BlockManager;
import org.apache.hadoop.hdfs.server.blockmanagement.DatanodeDescriptor;
import org.apache.hadoop.hdfs.server.blockmanagement.DatanodeStorageInfo;
import org.apache.hadoop.hdfs.server.common.HdfsServerConstants.ReplicaState;
import org.apache.hadoop.hdfs.server.namenode.FSNamesystem;
import org.apache.hadoop.hdfs.server.namenode.INode;

final class SpareReplicas {
  private final FSNamesystem namesystem;
  private final BlockManager blocks;
  private final int inService;
  private final List<DatanodeDescriptor> outOfService = new ArrayList<>();

  SpareReplicas(FSNamesystem namesystem, int inService) {
    this.namesystem = namesystem;
    this.blocks = namesystem.getBlockManager();
    this.inService = inService;
    for (DatanodeDescriptor node : blocks.getDatanodeManager().getDatanodeListForReport(DatanodeReportType.ALL)) {
      if (!node.isInService()) outOfService.add(node);
    }
  }

  Optional<String> neededNode() throws ReflectiveOperationException {
    Method blocksOf = DatanodeDescriptor.class.getDeclaredMethod("getBlockIterator");
    blocksOf.setAccessible(true);
    for (DatanodeDescriptor node : outOfService) {
      boolean isNeeded = inService < Math.min(2, blocks.defaultReplication);
      Iterator<?> held = (Iterator<?>) blocksOf.invoke(node);
      while (!isNeeded && held.hasNext()) isNeeded = lacksSpare((BlockInfo) held.next());
      if (isNeeded) return Optional.of(node.getIpAddr());
    }
    return Optional.empty();
  }

  Optional<String> exposedFile() {
    Map<?, ?> leases = (Map<?, ?>) Inside.field(Inside.field(namesystem, "leaseManager"), "leasesById");
    for (Object id : leases.keySet()) {
      INode file = namesystem.getFSDirectory().getInode((Long) id);
      BlockInfo last = file != null && file.isFile() ? file.asFile().getLastBlock() : null;
      if (last != null && openBlockLacksSpare(last, file)) return Optional.of(file.getFullPathName());
    }
    return Optional.empty();
  }

  List<String> singleCopies() {
    Set<String> paths = new TreeSet<>();
    for (Object stored : (Iterable<?>) Inside.field(Inside.field(blocks, "blocksMap"), "blocks")) {
      BlockInfo block = (BlockInfo) stored;
      if (block.isDeleted() || block.isStriped() || block.getReplication() != 1) continue;
      INode file = namesystem.getFSDirectory().getInode(block.getBlockCollectionId());
      if (file != null) paths.add(file.getFullPathName());
    }
    return new ArrayList<>(paths);
  }

  private boolean lacksSpare(BlockInfo block) {
    if (block.isDeleted() || !block.isComplete()) return false;
    int wanted = block.isStriped() ? ((BlockInfoStriped) block).getRealDataBlockNum() + 1 : Math.min(2, block.getReplication());
    return blocks.countNodes(block).liveReplicas() < wanted;
  }

  private boolean openBlockLacksSpare(BlockInfo block, INode file) {
    if (block.isStriped() || block.isComplete()) return false;
    Object[] replicas = (Object[]) Inside.field(block.getUnderConstructionFeature(), "replicas");
    if (replicas.length == 0 && block.getNumBytes() == 0) return false;
    int serving = 0;
    for (Object replica : replicas) {
      DatanodeDescriptor node = ((DatanodeStorageInfo) Inside.field(replica, "expectedLocation")).getDatanodeDescriptor();
      boolean isCurrent = ((Block) replica).getGenerationStamp() >= block.getGenerationStamp();
      // HBase recovers the lease of a write-ahead log before it reads it.
      boolean isReadable = Inside.field(replica, "state") != ReplicaState.RWR || file.getFullPathName().contains("/WALs/");
      if (node.isAlive() && node.isInService() && isCurrent && isReadable) serving++;
    }
    return serving < Math.min(2, block.getReplication()) && serving < inService + outOfService.size();
  }
}
