// `hdfs-ha/names` with Apache's client.
package quorate;

import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.hdfs.HdfsConfiguration;
import org.apache.hadoop.ipc.RemoteException;
import org.apache.hadoop.net.ConnectTimeoutException;

public final class Names extends Workload {
  private static final List<Class<?>> REFUSALS = List.of(RemoteException.class, ConnectException.class,
      ConnectTimeoutException.class, NoRouteToHostException.class, UnknownHostException.class);

  /** A name whose last change was not acknowledged is in neither list. */
  private final List<String> present = new ArrayList<>();
  private final List<String> absent = new ArrayList<>();
  private final Random random = new Random();
  private FileSystem fs;
  private Path directory;
  private int changes;
  private int notDone;

  public static void main(String[] words) throws Exception {
    new Names().run(words);
  }

  @Override
  protected List<Client> prepare() throws Exception {
    directory = new Path(options.get("path"), host + keySuffix);
    persistently(() -> {
      fs = FileSystem.newInstance(directory.toUri(), new HdfsConfiguration());
      return fs.mkdirs(directory);
    });
    return List.of(this::change);
  }

  private void change() throws Exception {
    String fresh = String.valueOf(++changes);
    if (present.isEmpty() || random.nextInt(3) == 0) {
      if (attempt("create " + fresh, () -> create(fresh))) present.add(fresh);
      return;
    }
    String old = present.remove(random.nextInt(present.size()));
    if (random.nextBoolean()) {
      if (attempt("delete " + old, () -> fs.delete(at(old), false))) absent.add(old);
    } else if (attempt("rename " + old + " to " + fresh, () -> fs.rename(at(old), at(fresh)))) {
      absent.add(old);
      present.add(fresh);
    }
  }

  private boolean create(String name) throws IOException {
    fs.create(at(name), false).close();
    return true;
  }

  /** Returns whether the NameNode acknowledged the change. */
  private boolean attempt(String what, Callable<Boolean> change) throws Exception {
    Operation operation = begin(what, "the directory " + directory);
    try {
      if (change.call()) {
        operation.acknowledged();
        return true;
      }
      notDone++;
      operation.failed("the answer was no");
    } catch (IOException error) {
      if (isRefusal(error)) operation.failed(error.getMessage());
      else operation.unknown(error.getMessage());
    }
    return false;
  }

  private static boolean isRefusal(Throwable error) {
    if (error == null) return false;
    return REFUSALS.stream().anyMatch(kind -> kind.isInstance(error)) || isRefusal(error.getCause());
  }

  @Override
  protected int verify() throws Exception {
    Set<String> listed = new HashSet<>();
    for (FileStatus entry : persistently(() -> fs.listStatus(directory))) listed.add(entry.getPath().getName());
    measure("not-done", notDone);
    long missing = present.stream().filter(name -> !listed.contains(name)).count();
    long restored = absent.stream().filter(listed::contains).count();
    return (int) (missing + restored);
  }

  private Path at(String name) {
    return new Path(directory, name);
  }
}
