// The view `replicas` of a real DataNode. It reads the files itself, since the DataNode would act on damage.
package quorate;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.hadoop.hdfs.server.common.HdfsServerConstants.ReplicaState;
import org.apache.hadoop.hdfs.server.datanode.BlockMetadataHeader;
import org.apache.hadoop.hdfs.server.datanode.DataNode;
import org.apache.hadoop.hdfs.server.datanode.ReplicaInfo;
import org.apache.hadoop.util.DataChecksum;

final class Replicas {
  private static final int CHUNKS_PER_READ = 128;
  /** The view is read ten times a second, so a replica is verified again only when its files have changed. */
  private static final Map<Long, List<Long>> VERIFIED = new HashMap<>();

  static Map<String, Object> view(Map<?, ?> query) {
    DataNode node = dataNode();
    if (node == null || node.getFSDataset() == null) return null;
    List<Object> replicas = new ArrayList<>();
    for (Object id : (List<?>) query.get("ids")) {
      Object replica = node.getFSDataset().getReplica((String) query.get("poolId"), Views.idInHadoop(((Number) id).longValue()));
      if (replica != null) replicas.add(describe((ReplicaInfo) replica, (Boolean) query.get("withData")));
    }
    return Map.of("uuid", node.getDatanodeUuid(), "replicas", replicas);
  }

  /** Early releases lack the first thread, and a key can turn off the second. */
  private static DataNode dataNode() {
    Thread commands = Inside.thread("CommandProcessingThread");
    if (commands != null) return (DataNode) Inside.field(Inside.field(commands, "actor"), "dn");
    Thread scanner = Inside.thread("VolumeScanner");
    return scanner == null ? null : (DataNode) Inside.field(scanner, "datanode");
  }

  private static Map<String, Object> describe(ReplicaInfo replica, boolean withData) {
    Map<String, Object> view = new HashMap<>();
    view.put("id", Views.idInView(replica.getBlockId()));
    view.put("stamp", replica.getGenerationStamp());
    view.put("bytes", -1);
    view.put("data", null);
    long bytes = replica.getVisibleLength();
    if (bytes < 0) return view;
    try {
      verify(replica, bytes);
      if (withData) view.put("data", Map.of("base64", read(replica, bytes)));
      view.put("bytes", bytes);
    } catch (IOException damaged) {
      VERIFIED.remove(replica.getBlockId());
    }
    return view;
  }

  private static String read(ReplicaInfo replica, long bytes) throws IOException {
    try (InputStream data = new FileInputStream(Internals.blockFile(replica))) {
      return Base64.getEncoder().encodeToString(data.readNBytes((int) bytes));
    }
  }

  private static void verify(ReplicaInfo replica, long bytes) throws IOException {
    File block = Internals.blockFile(replica);
    File meta = Internals.metaFile(replica);
    List<Long> version = List.of(bytes, block.length(), block.lastModified(), meta.length(), meta.lastModified());
    if (version.equals(VERIFIED.get(replica.getBlockId()))) return;
    try (DataInputStream data = open(block); DataInputStream sums = open(meta)) {
      DataChecksum checksum = BlockMetadataHeader.readHeader(sums).getChecksum();
      int chunk = checksum.getBytesPerChecksum();
      // A writer may be changing the last chunk and its checksum just now.
      long left = replica.getState() == ReplicaState.FINALIZED ? bytes : bytes - bytes % chunk;
      while (left > 0) {
        byte[] part = new byte[(int) Math.min(left, (long) chunk * CHUNKS_PER_READ)];
        byte[] sumsOfPart = new byte[checksum.getChecksumSize(part.length)];
        data.readFully(part);
        sums.readFully(sumsOfPart);
        checksum.verifyChunkedSums(ByteBuffer.wrap(part), ByteBuffer.wrap(sumsOfPart), block.getName(), 0);
        left -= part.length;
      }
    }
    VERIFIED.put(replica.getBlockId(), version);
  }

  private static DataInputStream open(File file) throws IOException {
    return new DataInputStream(new BufferedInputStream(new FileInputStream(file)));
  }
}
