package org.logdiff.cli.input.unpack;

import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * A tar archive that ends only at its end mark, two records of zeros. commons-compress 1.28 takes
 * the end of the input for it, verifies no header, and leaves the checksum of the compression
 * around the archive unread.
 */
final class VerifiedTar extends TarArchiveInputStream {
  private final InputStream plain;

  VerifiedTar(InputStream plain) {
    super(new FullReads(plain), "UTF-8");
    this.plain = plain;
  }

  /** In a sparse entry, commons-compress 1.28 takes a short read for the end of a data block. */
  private static final class FullReads extends FilterInputStream {
    FullReads(InputStream from) {
      super(from);
    }

    @Override
    public int read(byte[] into, int at, int length) throws IOException {
      int count = in.readNBytes(into, at, length);
      return count == 0 && length > 0 ? -1 : count;
    }
  }

  @Override
  protected byte[] readRecord() throws IOException {
    byte[] record = super.readRecord();
    if (record == null) {
      throw new EOFException();
    }
    if (isEOFRecord(record)) {
      readBehindEndMark();
      // Lets the library end: it asks for no second record, and finds no more input.
      return null;
    }
    return record;
  }

  @Override
  public TarArchiveEntry getNextEntry() throws IOException {
    TarArchiveEntry entry = super.getNextEntry();
    if (entry != null && !entry.isCheckSumOK()) {
      throw new IOException("the checksum of a header is wrong");
    }
    return entry;
  }

  /**
   * Zeros in place of a header look like the end mark, but then the real one is still to come. What
   * is shorter than that is a last word of ssh or kubectl.
   */
  private void readBehindEndMark() throws IOException {
    long bytes = 0;
    long others = 0;
    try {
      for (int next = plain.read(); next >= 0; next = plain.read()) {
        bytes++;
        others += next != 0 || others > 0 ? 1 : 0;
        if (others > 2 * Packing.TAR_RECORD_BYTES) {
          throw new IOException(
              "there is data after its end-of-archive mark, as when archives were concatenated");
        }
      }
    } catch (IOException e) {
      if (!Members.isBehindTheEnd(e)) {
        throw e;
      }
    }
    if (bytes < Packing.TAR_RECORD_BYTES) {
      throw new EOFException();
    }
  }
}
