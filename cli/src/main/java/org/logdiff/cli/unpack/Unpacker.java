package org.logdiff.cli.unpack;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import net.jpountz.lz4.LZ4FrameInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarUtils;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.format.disk.Mounts;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.disk.StandIns;
import org.tukaani.xz.XZInputStream;

/**
 * Unpacks archives and compressed files to a temporary place. What they are, their first bytes say.
 * Of a damaged one everything up to the damage is there, and the damage is told.
 */
public final class Unpacker implements StandIns.Unpacking {
  private static final int TAR_HEADER_BYTES = 512;
  private static final int PIECE_BYTES = 1 << 16;

  private final TemporaryPlace place;

  /**
   * @param folder for temporary files
   */
  public Unpacker(Path folder) {
    this(new TemporaryPlace(folder));
  }

  Unpacker(TemporaryPlace place) {
    this.place = place;
  }

  @Override
  public Optional<StandIns.Unpacked> unpack(Path source) throws IOException {
    if (Mounts.holds(source)) {
      return unpackFetched(source);
    }
    try (InputStream file = new BufferedInputStream(Files.newInputStream(source), PIECE_BYTES)) {
      byte[] start = peek(file);
      Packing packing = Packing.of(start);
      if (packing == Packing.NONE && !isTar(start)) {
        return Optional.empty();
      }
      List<String> trouble = new ArrayList<>();
      Path unpacked = unpack(source, file, packing, trouble);
      return Optional.of(new StandIns.Unpacked(unpacked, trouble));
    }
  }

  @Override
  public void release(Path unpacked) {
    place.release(unpacked);
  }

  private Optional<StandIns.Unpacked> unpackFetched(Path source) throws IOException {
    Path fetched = place.directory().resolve("archive");
    try {
      try (ReadOnlyFile from = ReadOnlyFile.open(source);
          TemporaryPlace.Sparse to = place.create(fetched)) {
        byte[] piece = new byte[2 << 20];
        for (long at = 0; at < from.sizeBytes(); at += piece.length) {
          to.add(piece, from.read(piece, 0, piece.length, at));
        }
      }
      return unpack(fetched);
    } finally {
      release(fetched);
    }
  }

  private Path unpack(Path source, InputStream file, Packing packing, List<String> trouble)
      throws IOException {
    return switch (packing) {
      case ZIP -> {
        try (ZipFile zip = ZipFile.builder().setPath(source).get()) {
          yield new ArchiveEntries(place, trouble).unpack(zip);
        } catch (TemporaryPlace.FullException e) {
          throw e;
        } catch (IOException e) {
          throw new IOException("is a damaged zip archive, or one cut short: " + reason(e), e);
        }
      }
      case OTHER ->
          throw new IOException(
              "is packed in a way that is not read here; unpack it and give the directory");
      case NONE -> stream(file, trouble);
      default -> {
        try (InputStream plain = decompressed(file, packing)) {
          yield stream(plain, trouble);
        }
      }
    };
  }

  private static InputStream decompressed(InputStream file, Packing packing) throws IOException {
    try {
      InputStream plain =
          switch (packing) {
            case GZIP -> new GZIPInputStream(file, PIECE_BYTES);
            case ZSTD -> new ZstdInputStreamNoFinalizer(file).setContinuous(false);
            case BZIP2 -> new BZip2CompressorInputStream(file, true);
            case XZ -> new XZInputStream(file);
            case LZ4 -> new LZ4FrameInputStream(file);
            default -> throw new IllegalArgumentException(packing.toString());
          };
      return new BufferedInputStream(plain, PIECE_BYTES);
    } catch (IOException e) {
      throw new IOException("is damaged at its start: " + reason(e), e);
    }
  }

  /** A tar archive becomes a directory, all else a file. */
  private Path stream(InputStream plain, List<String> trouble) throws IOException {
    byte[] start;
    try {
      start = peek(plain);
    } catch (TemporaryPlace.FullException e) {
      throw e;
    } catch (IOException e) {
      throw new IOException("is damaged at its start: " + reason(e), e);
    }
    if (isTar(start)) {
      return new ArchiveEntries(place, trouble).unpack(new TarArchiveInputStream(plain, "UTF-8"));
    }
    Path file = place.directory().resolve("file");
    copy(plain, place, file).ifPresent(trouble::add);
    return file;
  }

  /**
   * Writes a stream to a file.
   *
   * @return what ended it early, in words
   */
  static Optional<String> copy(InputStream from, TemporaryPlace place, Path file)
      throws IOException {
    byte[] piece = new byte[PIECE_BYTES];
    try (TemporaryPlace.Sparse to = place.create(file)) {
      while (true) {
        int n = 0;
        Exception damage = null;
        try {
          for (int more = 0; n < piece.length && more >= 0; n += Math.max(0, more)) {
            more = from.read(piece, n, piece.length - n);
          }
        } catch (IOException | RuntimeException e) { // some decoders check less than they should
          damage = e;
        }
        to.add(piece, n);
        if (damage != null) {
          return Optional.of(
              "damaged or cut short: only the first "
                  + to.sizeBytes()
                  + " bytes could be unpacked ("
                  + reason(damage)
                  + ")");
        }
        if (n < piece.length) {
          return Optional.empty();
        }
      }
    }
  }

  private static byte[] peek(InputStream in) throws IOException {
    in.mark(TAR_HEADER_BYTES);
    byte[] start = in.readNBytes(TAR_HEADER_BYTES);
    in.reset();
    return start;
  }

  private static boolean isTar(byte[] start) {
    try {
      return start.length == TAR_HEADER_BYTES && start[0] != 0 && TarUtils.verifyCheckSum(start);
    } catch (IllegalArgumentException e) { // no number where the checksum would be
      return false;
    }
  }

  static String reason(Exception e) {
    if (e instanceof EOFException) {
      return "it ends too early";
    }
    return e instanceof IOException io ? OutputFile.reason(io) : e.toString();
  }

  /** How a file is packed, by its first bytes. */
  private enum Packing {
    NONE(""),
    GZIP("1f8b"),
    ZSTD("28b52ffd"),
    BZIP2("425a68"),
    XZ("fd377a585a00"),
    LZ4("04224d18"),
    ZIP("504b0304"),
    /** 7-Zip, and RAR. */
    OTHER("377abcaf271c|52617221");

    private final List<String> starts;

    Packing(String starts) {
      this.starts = List.of(starts.split("\\|"));
    }

    static Packing of(byte[] start) {
      StringBuilder digits = new StringBuilder();
      for (int i = 0; i < Math.min(8, start.length); i++) {
        digits.append(String.format("%02x", start[i]));
      }
      for (Packing packing : values()) {
        if (packing != NONE && packing.starts.stream().anyMatch(digits.toString()::startsWith)) {
          return packing;
        }
      }
      return NONE;
    }
  }
}
