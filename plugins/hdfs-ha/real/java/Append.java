// `hdfs-ha/append` with Apache's client.
package quorate;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.hdfs.DistributedFileSystem;
import org.apache.hadoop.hdfs.HdfsConfiguration;

public final class Append extends Workload {
  private final List<String> acknowledged = new ArrayList<>();
  private final List<String> unanswered = new ArrayList<>();
  private FileSystem fs;
  private Path path;
  private int lines;

  public static void main(String[] words) throws Exception {
    new Append().run(words);
  }

  @Override
  protected List<Client> prepare() throws Exception {
    path = new Path(options.get("path"));
    fs = FileSystem.newInstance(new HdfsConfiguration());
    persistently(() -> fs.createNewFile(path));
    return List.of(this::append);
  }

  private void append() throws Exception {
    String line = host + "/" + ProcessHandle.current().pid() + "/" + ++lines;
    Operation operation = begin("append " + line, path.toString());
    boolean isOpen = false;
    try (OutputStream stream = fs.append(path)) {
      isOpen = true;
      stream.write((line + "\n").getBytes());
    } catch (IOException error) {
      if (isOpen) {
        unanswered.add(line);
        operation.unknown(error.getMessage());
      } else operation.failed(error.getMessage());
      recover();
      return;
    }
    acknowledged.add(line);
    operation.acknowledged();
  }

  /** Uses a new client, so that the NameNode ends the lease of the old one. */
  private void recover() throws Exception {
    fs = FileSystem.newInstance(fs.getConf());
    while (!persistently(() -> ((DistributedFileSystem) fs).recoverLease(path))) Thread.sleep(1_000);
  }

  @Override
  protected int verify() throws Exception {
    String text = persistently(() -> {
      try (InputStream stream = fs.open(path)) {
        return new String(stream.readAllBytes());
      }
    });
    Map<String, Integer> there = new HashMap<>();
    for (String line : text.split("\n")) there.merge(line, 1, Integer::sum);
    measure("took-place", (int) unanswered.stream().filter(there::containsKey).count());
    measure("twice", (int) there.values().stream().filter(times -> times > 1).count());
    return (int) acknowledged.stream().filter(line -> !there.containsKey(line)).count();
  }
}
