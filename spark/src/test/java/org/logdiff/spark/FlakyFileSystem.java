package org.logdiff.spark;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.RawLocalFileSystem;

/**
 * Local files under {@code flaky:}. Each file in the folder {@code flaky.faults} is a fault that
 * happens once.
 */
public final class FlakyFileSystem extends RawLocalFileSystem {
  @Override
  public URI getUri() {
    return URI.create("flaky:///");
  }

  @Override
  public String getScheme() {
    return "flaky";
  }

  @Override
  public FSDataInputStream open(Path file, int bufferBytes) throws IOException {
    String name = file.toString();
    if (name.matches(".*/unreadable/kafka1/foo-0/.*log")
        || (name.matches(".*/unclean-election/.*/__cluster_metadata-0/.*log")
            && strikes("error"))) {
      throw new IOException("503 Slow Down");
    }
    if (name.matches(".*/lost-tombstone/.*log") && strikes("throw")) {
      throw new IllegalStateException("a bug of the client");
    }
    if (name.endsWith("kafka3.tar.zst") && strikes("kill")) {
      Runtime.getRuntime().halt(137);
    }
    return super.open(file, bufferBytes);
  }

  private boolean strikes(String fault) {
    return new File(getConf().get("flaky.faults"), fault).delete();
  }
}
