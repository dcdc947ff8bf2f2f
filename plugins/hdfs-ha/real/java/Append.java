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
  private final List<Writer> writers = new ArrayList<>();

  public static void main(String[] words) throws Exception {
    new Append().run(words);
  }

  @Override
  protected List<Client> prepare() throws Exception {
    options.putIfAbsent("files", "1");
    for (int at = 1; at <= number("files"); at++) {
      writers.add(new Writer(new Path(options.get("path") + (at == 1 ? "" : "." + at))));
    }
    return List.copyOf(writers);
  }

  @Override
  protected int verify() throws Exception {
    int tookPlace = 0, twice = 0, lost = 0;
    for (Writer writer : writers) {
      Map<String, Integer> there = new HashMap<>();
      for (String line : persistently(writer::read).split("\n")) there.merge(line, 1, Integer::sum);
      tookPlace += writer.unanswered.stream().filter(there::containsKey).count();
      twice += there.values().stream().filter(times -> times > 1).count();
      lost += writer.acknowledged.stream().filter(line -> !there.containsKey(line)).count();
    }
    measure("took-place", tookPlace);
    measure("twice", twice);
    return lost;
  }

  private final class Writer implements Client {
    final List<String> acknowledged = new ArrayList<>();
    final List<String> unanswered = new ArrayList<>();
    private final Path path;
    private FileSystem fs = FileSystem.newInstance(new HdfsConfiguration());
    private int lines;

    Writer(Path path) throws Exception {
      this.path = path;
      persistently(() -> fs.createNewFile(path));
    }

    @Override
    public void step() throws Exception {
      String line = host + "/" + ProcessHandle.current().pid() + "/" + ++lines;
      Operation operation = begin("append " + line, "the file " + path);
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

    String read() throws IOException {
      try (InputStream stream = fs.open(path)) {
        return new String(stream.readAllBytes());
      }
    }

    /** Uses a new client, so that the NameNode ends the lease of the old one. */
    private void recover() throws Exception {
      fs = FileSystem.newInstance(fs.getConf());
      while (!persistently(() -> ((DistributedFileSystem) fs).recoverLease(path))) Thread.sleep(1_000);
    }
  }
}
