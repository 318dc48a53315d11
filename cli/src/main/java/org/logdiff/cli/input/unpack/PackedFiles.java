package org.logdiff.cli.input.unpack;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.compress.archivers.ArchiveEntry;
import org.apache.commons.compress.archivers.ArchiveInputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveInputStream;
import org.apache.commons.io.input.CloseShieldInputStream;

/**
 * Streams the plain files in a file that may be compressed or an archive, also in several layers.
 * Unlike {@link Unpacker}, it writes nothing to disk, and passes on the files before a damage.
 */
public final class PackedFiles {
  private static final int BUFFER_BYTES = 1 << 16;

  /** Takes the files. The name of an entry is that of its archive, a slash, and its own. */
  public interface Reader {
    /** Is asked once for each file or entry, before any of its bytes is interpreted. */
    boolean wants(String name);

    void read(String name, BufferedInputStream content) throws IOException;
  }

  private final Reader reader;

  public PackedFiles(Reader reader) {
    this.reader = reader;
  }

  /** The file may be a pipe. */
  public void read(String name, Path file) throws IOException {
    if (!reader.wants(name)) {
      return;
    }
    try (InputStream in = new BufferedInputStream(new FileInputStream(file.toFile()))) {
      if (Files.isRegularFile(file) && packingOf(in) == Packing.ZIP) {
        readZip(name, file);
      } else {
        read(name, in, 0);
      }
    } catch (EOFException e) {
      throw new IOException("the archive is truncated", e);
    }
  }

  private static Packing packingOf(InputStream in) throws IOException {
    return Packing.of(Unpacker.peek(in, Packing.TAR_RECORD_BYTES), 0);
  }

  private void read(String name, InputStream given, int layer) throws IOException {
    BufferedInputStream in =
        new BufferedInputStream(CloseShieldInputStream.wrap(given), BUFFER_BYTES);
    Packing packing = packingOf(in);
    if (packing == Packing.OTHER || layer > Unpacker.MOST_LAYERS) {
      throw new IOException("logdiff cannot unpack it");
    }
    switch (packing) {
      case NONE -> reader.read(name, in);
      case TAR -> readEntries(name, new VerifiedTar(in), layer);
      // A stream has no central directory to verify the entries against.
      case ZIP -> readEntries(name, new ZipArchiveInputStream(in), layer);
      default -> {
        try (InputStream plain = packing.decompressed(in)) {
          read(name, plain, layer + 1);
        }
      }
    }
  }

  private void readZip(String name, Path file) throws IOException {
    try (VerifiedZip zip = new VerifiedZip(file)) {
      for (ZipArchiveEntry entry : zip.entries()) {
        zip.read(entry, content -> readEntry(name, entry, content, 0));
      }
    }
  }

  private void readEntries(String name, ArchiveInputStream<?> archive, int layer)
      throws IOException {
    for (ArchiveEntry entry = archive.getNextEntry();
        entry != null;
        entry = archive.getNextEntry()) {
      readEntry(name, entry, archive, layer);
    }
  }

  private void readEntry(String archive, ArchiveEntry entry, InputStream content, int layer)
      throws IOException {
    String name = archive + "/" + entry.getName().replaceFirst("^\\./", "");
    if (!entry.isDirectory() && reader.wants(name)) {
      read(name, content, layer + 1);
    }
  }
}
