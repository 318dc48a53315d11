package org.logdiff.cli.collect;

import com.github.luben.zstd.ZstdOutputStreamNoFinalizer;
import java.io.BufferedOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.function.BooleanSupplier;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.logdiff.analysis.command.collect.ArchiveSink;

/** A tar archive in one zstd frame. Unless it is finished, every reader finds it cut short. */
public final class TarZst implements ArchiveSink {
  private static final int LEVEL = 3;

  private final TarArchiveOutputStream tar;
  private long sizeBytes;

  /**
   * @param out stays open
   * @param isRead whether anybody still takes what is written
   */
  public TarZst(OutputStream out, BooleanSupplier isRead) throws IOException {
    OutputStream counted =
        new FilterOutputStream(out) {
          @Override
          public void write(byte[] bytes, int from, int length) throws IOException {
            out.write(bytes, from, length);
            sizeBytes += length;
            if (!isRead.getAsBoolean()) {
              throw new IOException(
                  "the archive is incomplete: the program that was reading it has exited");
            }
          }

          @Override
          public void close() throws IOException {
            flush();
          }
        };
    tar =
        new TarArchiveOutputStream(
            new BufferedOutputStream(
                new ZstdOutputStreamNoFinalizer(counted, LEVEL).setChecksum(true), 128 << 10),
            "UTF-8");
    tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
    tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX); // keeps milliseconds too
  }

  @Override
  public void add(String path, long entryBytes, long lastModifiedMs, Content content)
      throws IOException {
    TarArchiveEntry entry = new TarArchiveEntry(path);
    entry.setSize(entryBytes);
    entry.setModTime(lastModifiedMs);
    tar.putArchiveEntry(entry);
    content.to(tar);
    tar.closeArchiveEntry();
  }

  /** Ends the archive, and gives its size in bytes. */
  public long finish() throws IOException {
    tar.close();
    return sizeBytes;
  }
}
