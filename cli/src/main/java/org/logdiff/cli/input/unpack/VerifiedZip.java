package org.logdiff.cli.input.unpack;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.archivers.zip.ZipShort;

/**
 * A zip archive whose entries are held against their checksums and their own headers.
 * commons-compress 1.28 verifies neither, and takes damage in the central directory for its end.
 * Positions are those of PKWARE's APPNOTE, 4.3.7.
 */
final class VerifiedZip implements Closeable {
  private static final byte[] LOCAL_SIGNATURE = {'P', 'K', 3, 4};
  private static final int LOCAL_NAME_LENGTH_POSITION = 26;
  private static final int LOCAL_NAME_POSITION = 30;

  /** The sizes that a data descriptor behind an entry can have. */
  private static final int[] DESCRIPTOR_BYTES = {0, 12, 16, 20, 24};

  private final FileChannel channel;
  private final ZipFile zip;

  interface Reader {
    void read(InputStream content) throws IOException;
  }

  VerifiedZip(Path file) throws IOException {
    channel = FileChannel.open(file);
    try {
      zip = ZipFile.builder().setSeekableByteChannel(channel).get();
    } catch (IOException e) {
      channel.close();
      throw new IOException("its central directory cannot be read", e);
    }
  }

  List<ZipArchiveEntry> entries() throws IOException {
    List<ZipArchiveEntry> entries = Collections.list(zip.getEntriesInPhysicalOrder());
    if (entries.isEmpty() || entries.get(0).getLocalHeaderOffset() != 0) {
      throw misfit();
    }
    for (int i = 0; i < entries.size(); i++) {
      ZipArchiveEntry entry = entries.get(i);
      long next = i + 1 < entries.size() ? entries.get(i + 1).getLocalHeaderOffset() : -1;
      if (!hasItsName(entry) || isFollowedByOther(entry, next)) {
        throw misfit();
      }
      if (!zip.canReadEntryData(entry)) {
        throw new RefusedException(
            "is encrypted, or uses an unsupported compression; unpack it and give the directory");
      }
    }
    return entries;
  }

  private static IOException misfit() {
    return new IOException("its central directory does not match its content");
  }

  private boolean hasItsName(ZipArchiveEntry entry) throws IOException {
    byte[] name = entry.getRawName();
    long header = entry.getLocalHeaderOffset();
    return isAt(header + LOCAL_NAME_LENGTH_POSITION, ZipShort.getBytes(name.length))
        && isAt(header + LOCAL_NAME_POSITION, name);
  }

  private boolean isFollowedByOther(ZipArchiveEntry entry, long nextListed) throws IOException {
    for (int descriptorBytes : DESCRIPTOR_BYTES) {
      long behind = entry.getDataOffset() + entry.getCompressedSize() + descriptorBytes;
      if (isAt(behind, LOCAL_SIGNATURE)) {
        return behind != nextListed;
      }
    }
    return false;
  }

  private boolean isAt(long position, byte[] expected) throws IOException {
    ByteBuffer found = ByteBuffer.allocate(expected.length);
    channel.read(found, position);
    return Arrays.equals(found.array(), expected);
  }

  void read(ZipArchiveEntry entry, Reader reader) throws IOException {
    try (CheckedInputStream content =
        new CheckedInputStream(zip.getInputStream(entry), new CRC32())) {
      reader.read(content);
      content.transferTo(OutputStream.nullOutputStream());
      if (content.getChecksum().getValue() != entry.getCrc()) {
        throw new IOException("the checksum of " + entry.getName() + " is wrong");
      }
    }
  }

  @Override
  public void close() throws IOException {
    zip.close();
  }
}
