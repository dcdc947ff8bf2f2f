// What the views need from the classes of Hadoop 3.
package quorate;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.hadoop.hdfs.server.blockmanagement.BlockInfo;
import org.apache.hadoop.hdfs.server.blockmanagement.BlockInfoStriped;
import org.apache.hadoop.hdfs.server.blockmanagement.BlockManager;
import org.apache.hadoop.hdfs.server.blockmanagement.BlockUnderConstructionFeature;
import org.apache.hadoop.hdfs.server.blockmanagement.DatanodeDescriptor;
import org.apache.hadoop.hdfs.server.blockmanagement.DatanodeStorageInfo;
import org.apache.hadoop.hdfs.server.datanode.ReplicaInfo;
import org.apache.hadoop.hdfs.server.namenode.FSDirectory;
import org.apache.hadoop.hdfs.server.namenode.INodeFile;
import org.apache.hadoop.hdfs.server.namenode.INodesInPath;

final class Internals {
  /** Jackson is loaded only when a check asks, so that it does not slow the start of each daemon. */
  static final class Json {
    static final ObjectMapper MAPPER = new ObjectMapper();
  }

  static Object redundancy() throws Exception {
    return Redundancy.view();
  }

  static INodesInPath resolve(FSDirectory directory, String path) throws IOException {
    return directory.getINodesInPath(path, FSDirectory.DirOp.READ);
  }

  static int ecPolicy(INodeFile file) {
    return file.isStriped() ? file.getErasureCodingPolicyID() : 0;
  }

  static File blockFile(ReplicaInfo replica) {
    return new File(replica.getBlockURI());
  }

  static File metaFile(ReplicaInfo replica) {
    return new File(replica.getMetadataURI());
  }

  /** Those that DataNodes have reported, or the pipeline while the block is being written. */
  static List<Object> locations(BlockManager blocks, BlockInfo block) {
    BlockUnderConstructionFeature open = block.getUnderConstructionFeature();
    DatanodeStorageInfo[] storages = open == null ? blocks.getStorages(block) : open.getExpectedStorageLocations();
    Collection<DatanodeDescriptor> corrupt = blocks.getCorruptReplicas(block);
    List<Object> locations = new ArrayList<>();
    for (int at = 0; at < storages.length; at++) {
      DatanodeDescriptor node = storages[at].getDatanodeDescriptor();
      if (corrupt != null && corrupt.contains(node)) continue;
      if (open == null && (node.isInMaintenance() || node.isEnteringMaintenance() && !node.isAlive())) continue;
      int unit = 0;
      if (block.isStriped()) unit = open == null ? unitOn(storages[at], block) : open.getBlockIndices()[at];
      locations.add(Map.of("id", Views.idInView(block.getBlockId()) + unit, "uuid", node.getDatanodeUuid(),
          "address", node.getIpAddr(), "port", node.getXferPort(),
          "isLive", node.isAlive() && node.isInService() && !blocks.isExcess(node, block)));
    }
    return locations;
  }

  private static int unitOn(DatanodeStorageInfo storage, BlockInfo group) {
    for (BlockInfoStriped.StorageAndBlockIndex stored : ((BlockInfoStriped) group).getStorageAndIndexInfos()) {
      if (stored.getStorage() == storage) return stored.getBlockIndex();
    }
    throw new IllegalStateException(storage + " has no part of " + group);
  }
}
