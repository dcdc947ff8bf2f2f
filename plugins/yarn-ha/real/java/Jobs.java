// `yarn-ha/jobs` with Apache's client: word counts, one after the other.
package quorate;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.io.IntWritable;
import org.apache.hadoop.io.Text;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapreduce.Job;
import org.apache.hadoop.mapreduce.TypeConverter;
import org.apache.hadoop.mapreduce.lib.input.FileInputFormat;
import org.apache.hadoop.mapreduce.lib.map.TokenCounterMapper;
import org.apache.hadoop.mapreduce.lib.output.FileOutputFormat;
import org.apache.hadoop.yarn.api.records.ApplicationAttemptReport;
import org.apache.hadoop.yarn.api.records.ApplicationId;
import org.apache.hadoop.yarn.api.records.ApplicationReport;
import org.apache.hadoop.yarn.api.records.FinalApplicationStatus;
import org.apache.hadoop.yarn.api.records.YarnApplicationAttemptState;
import org.apache.hadoop.yarn.api.records.YarnApplicationState;
import org.apache.hadoop.yarn.client.api.YarnClient;
import org.apache.hadoop.yarn.exceptions.ApplicationNotFoundException;

public final class Jobs extends Workload {
  private static final String WORDS = "each job ends once\n";
  private static final String RESULT = "each\t1\njob\t1\nends\t1\nonce\t1\n";
  private static final EnumSet<YarnApplicationState> ENDS =
      EnumSet.of(YarnApplicationState.FINISHED, YarnApplicationState.FAILED, YarnApplicationState.KILLED);

  private final Configuration conf = new JobConf();
  private final YarnClient yarn = YarnClient.createYarnClient();
  private final List<ApplicationId> accepted = new ArrayList<>();
  /** The output folders of the jobs that succeeded. */
  private final Map<ApplicationId, Path> outputs = new HashMap<>();
  private Path input;
  private int jobs;

  public static void main(String[] words) throws Exception {
    new Jobs().run(words);
  }

  @Override
  protected List<Client> prepare() throws Exception {
    findMapReduce();
    yarn.init(conf);
    yarn.start();
    input = new Path(options.get("path"), "words" + keySuffix + ".txt");
    persistently(() -> {
      try (OutputStream stream = FileSystem.get(conf).create(input)) {
        stream.write(WORDS.getBytes());
      }
      return input;
    });
    return List.of(this::runJob);
  }

  /** Also where no `mapred-site.xml` says how, or where it names the archive of a distribution. */
  private void findMapReduce() {
    boolean hasArchive = conf.get("mapreduce.application.framework.path") != null;
    if ("yarn".equals(conf.get("mapreduce.framework.name")) && !hasArchive) return;
    conf.set("mapreduce.framework.name", "yarn");
    conf.unset("mapreduce.application.framework.path");
    conf.set("mapreduce.application.classpath", System.getenv("HADOOP_HOME") + "/share/hadoop/mapreduce/lib/*");
  }

  private void runJob() throws Exception {
    Path output = new Path(options.get("path"), host + keySuffix + "-" + ++jobs);
    Operation operation = begin("job " + jobs, "a job");
    try {
      ApplicationId id = submit(output);
      accepted.add(id);
      ApplicationReport end = endOf(id);
      if (end == null) operation.unknown("no ResourceManager knows the job");
      else if (end.getFinalApplicationStatus() != FinalApplicationStatus.SUCCEEDED) operation.failed(end.getDiagnostics());
      else {
        outputs.put(id, output);
        operation.acknowledged();
      }
    } catch (IOException error) {
      operation.unknown(error.getMessage());
    }
  }

  private ApplicationId submit(Path output) throws Exception {
    Job job = Job.getInstance(conf, "job " + jobs);
    job.setJarByClass(Jobs.class);
    job.setMapperClass(TokenCounterMapper.class);
    job.setNumReduceTasks(0);
    job.setOutputKeyClass(Text.class);
    job.setOutputValueClass(IntWritable.class);
    FileInputFormat.addInputPath(job, input);
    FileOutputFormat.setOutputPath(job, output);
    job.submit();
    return TypeConverter.toYarn(job.getJobID()).getAppId();
  }

  /** Waits for the end of an application. Returns null if it is unknown. */
  private ApplicationReport endOf(ApplicationId id) throws Exception {
    for (;; Thread.sleep(1_000)) {
      try {
        ApplicationReport report = persistently(() -> yarn.getApplicationReport(id));
        if (ENDS.contains(report.getYarnApplicationState())) return report;
      } catch (ApplicationNotFoundException forgotten) {
        return null;
      }
    }
  }

  @Override
  protected int verify() throws Exception {
    int forgotten = 0, twice = 0, lost = 0;
    for (ApplicationId id : accepted) {
      if (endOf(id) == null) forgotten++;
      else if (ranAgain(persistently(() -> yarn.getApplicationAttempts(id)))) twice++;
    }
    for (Path output : outputs.values()) if (!RESULT.equals(persistently(() -> resultIn(output)))) lost++;
    measure("forgotten", forgotten);
    measure("ended-twice", twice);
    return lost;
  }

  private static boolean ranAgain(List<ApplicationAttemptReport> attempts) {
    return attempts.stream().anyMatch(it -> it.getYarnApplicationAttemptState() == YarnApplicationAttemptState.FINISHED
        && it.getApplicationAttemptId().getAttemptId() < attempts.size());
  }

  private String resultIn(Path output) throws IOException {
    FileSystem fs = FileSystem.get(conf);
    Path part = new Path(output, "part-m-00000");
    if (!fs.exists(new Path(output, "_SUCCESS")) || !fs.exists(part)) return "";
    try (InputStream stream = fs.open(part)) {
      return new String(stream.readAllBytes());
    }
  }
}
