// What the views need from the classes of Hadoop 2. Reflection bridges the differences between 2.7 and 2.10.
package quorate;

import java.io.File;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.hadoop.hdfs.protocol.Block;
import org.apache.hadoop.hdfs.protocol.DatanodeInfo.AdminStates;
import org.apache.hadoop.hdfs.server.blockmanagement.BlockManager;
import org.apache.hadoop.hdfs.server.blockmanagement.DatanodeDescriptor;
import org.apache.hadoop.hdfs.server.blockmanagement.DatanodeStorageInfo;
import org.apache.hadoop.hdfs.server.datanode.ReplicaInfo;
import org.apache.hadoop.hdfs.server.namenode.FSDirectory;
import org.apache.hadoop.hdfs.server.namenode.INodeFile;
import org.apache.hadoop.hdfs.server.namenode.INodesInPath;
import org.codehaus.jackson.map.ObjectMapper;

final class Internals {
  /** Jackson is loaded only when a check asks, so that it does not slow the start of each daemon. */
  static final class Json {
    static final ObjectMapper MAPPER = new ObjectMapper();
  }

  /** Real hosts refuse the checks that would ask for it. */
  static Object redundancy() {
    return null;
  }

  static INodesInPath resolve(FSDirectory directory, String path) throws Exception {
    Method method = Arrays.stream(FSDirectory.class.getDeclaredMethods())
        .filter(found -> found.getName().equals("getINodesInPath") && found.getParameterCount() == 2)
        .filter(found -> found.getParameterTypes()[0] == String.class)
        .findFirst().orElseThrow();
    method.setAccessible(true);

    // 2.7 asks whether to follow a link, and later releases ask for the kind of access.
    Class<?> kind = method.getParameterTypes()[1];
    Object access = kind.isEnum() ? kind.getField("READ").get(null) : true;
    try {
      return (INodesInPath) method.invoke(directory, path, access);
    } catch (InvocationTargetException refusal) {
      throw (Exception) refusal.getCause();
    }
  }

  static int ecPolicy(INodeFile file) {
    return 0;
  }

  static File blockFile(ReplicaInfo replica) {
    return replica.getBlockFile();
  }

  static File metaFile(ReplicaInfo replica) {
    return replica.getMetaFile();
  }

  /** Those that DataNodes have reported, or the pipeline while the block is being written. */
  static List<Object> locations(BlockManager blocks, Block block) throws ReflectiveOperationException {
    boolean isComplete = (Boolean) call(block, "isComplete");
    Collection<DatanodeDescriptor> corrupt = blocks.getCorruptReplicas(block);
    List<Object> locations = new ArrayList<>();
    for (DatanodeStorageInfo storage : isComplete ? blocks.getStorages(block) : pipelineOf(block)) {
      DatanodeDescriptor node = storage.getDatanodeDescriptor();
      boolean isAlive = (Boolean) Inside.field(node, "isAlive");
      String state = node.getAdminState().name();
      if (corrupt != null && corrupt.contains(node)) continue;
      if (isComplete && (state.equals("IN_MAINTENANCE") || state.equals("ENTERING_MAINTENANCE") && !isAlive)) continue;

      Collection<Block> excess = blocks.excessReplicateMap.get(node.getDatanodeUuid());
      boolean isLive = isAlive && node.getAdminState() == AdminStates.NORMAL && (excess == null || !excess.contains(block));
      locations.add(Map.of("id", block.getBlockId(), "uuid", node.getDatanodeUuid(),
          "address", node.getIpAddr(), "port", node.getXferPort(), "isLive", isLive));
    }
    return locations;
  }

  private static List<DatanodeStorageInfo> pipelineOf(Block block) throws ReflectiveOperationException {
    boolean hasPipelineItself = block.getClass().getSimpleName().endsWith("UnderConstruction");
    Object open = hasPipelineItself ? block : call(block, "getUnderConstructionFeature");
    return List.of((DatanodeStorageInfo[]) call(open, "getExpectedStorageLocations"));
  }

  private static Object call(Object owner, String method) throws ReflectiveOperationException {
    return owner.getClass().getMethod(method).invoke(owner);
  }
}
