package org.logdiff.cli.input.unpack;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import org.logdiff.analysis.evidence.replica.intake.PlaceFinder;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.disk.StandIns;
import org.logdiff.format.privacy.Shown;

/**
 * Unpacks archives and compressed files to a temporary place. What they are, their first bytes say.
 * Nothing is taken of one that is damaged or cut short: checksums come last, so that nothing before
 * the damage is verified, and what is missing or wrong would be held against the broker.
 */
public final class Unpacker implements StandIns.Unpacking {
  private static final int PIECE_BYTES = 1 << 16;

  /** So far an archive is looked for behind text. */
  private static final int START_BYTES = 16 << 10;

  /** A file can be made that decompresses to itself. */
  static final int MOST_LAYERS = 4;

  private static final Pattern COMPRESSED = Pattern.compile("(?i).*\\.(gz|zst|bz2|xz|lz4)");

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
    return unpack(source, String.valueOf(source.getFileName()));
  }

  @Override
  public Optional<StandIns.Unpacked> unpack(EvidenceView view, Path source) throws IOException {
    return view.isMounted(source) ? unpackFetched(view, source) : unpack(source);
  }

  @Override
  public void release(Path unpacked) {
    place.release(unpacked);
  }

  private Optional<StandIns.Unpacked> unpackFetched(EvidenceView view, Path source)
      throws IOException {
    Path fetched = place.directory().resolve("archive");
    try {
      try (ReadOnlyFile from = view.open(source);
          TemporaryPlace.Sparse to = place.create(fetched)) {
        byte[] piece = new byte[2 << 20];
        for (long at = 0; at < from.sizeBytes(); at += piece.length) {
          to.add(piece, from.read(piece, 0, piece.length, at));
        }
      }
      return unpack(fetched, String.valueOf(source.getFileName()));
    } finally {
      release(fetched);
    }
  }

  private Optional<StandIns.Unpacked> unpack(Path source, String name) throws IOException {
    boolean isNamedArchive = PlaceFinder.isNamedArchive(name);
    try (InputStream file = new BufferedInputStream(Files.newInputStream(source), PIECE_BYTES)) {
      Packing packing = packingOf(file, isNamedArchive || COMPRESSED.matcher(name).matches(), 0);
      if (packing == Packing.NONE) {
        return Optional.empty();
      }
      Path directory = place.directory();
      try {
        return Optional.of(
            packing == Packing.ZIP
                ? new ArchiveEntries(place, directory).ofZip(source)
                : unpack(file, packing, isNamedArchive, 1, directory));
      } catch (IOException | RuntimeException e) { // some decoders check less than they should
        release(directory);
        throw e instanceof RefusedException refused ? refused : damaged(e);
      }
    }
  }

  /** An archive becomes the directory, all else a file in it. */
  private StandIns.Unpacked unpack(
      InputStream in, Packing packing, boolean isNamedArchive, int layer, Path directory)
      throws IOException {
    if (packing == Packing.OTHER || layer > MOST_LAYERS) {
      throw new RefusedException(
          "uses an unsupported archive format; unpack it and give the directory");
    }
    switch (packing) {
      case TAR -> {
        return new ArchiveEntries(place, directory).ofTar(in);
      }
      case NONE -> {
        place.write(in, directory.resolve("file"));
        return new StandIns.Unpacked(directory.resolve("file"), List.of());
      }
      case ZIP -> { // is read from its end
        Path zip = place.directory().resolve("zip");
        try {
          place.write(in, zip);
          return new ArchiveEntries(place, directory).ofZip(zip);
        } finally {
          release(zip);
        }
      }
      default -> {
        try (InputStream plain = new BufferedInputStream(packing.decompressed(in), PIECE_BYTES)) {
          Packing inner = packingOf(plain, isNamedArchive, layer);
          return unpack(plain, inner, isNamedArchive, layer + 1, directory);
        }
      }
    }
  }

  /**
   * @param isPacked whether the file's name says so
   * @param layer how often it has been decompressed
   */
  private static Packing packingOf(InputStream in, boolean isPacked, int layer) throws IOException {
    // No more at first: the decoder of a small archive may fail behind that, at mere padding.
    Packing packing = Packing.of(peek(in, Packing.TAR_RECORD_BYTES), 0);
    if (packing != Packing.NONE) {
      return packing;
    }
    byte[] start = peek(in, START_BYTES);
    String is = layer == 0 ? "" : "once decompressed, ";
    OptionalInt text = Packing.behindText(start);
    if (text.isPresent()) {
      throw new RefusedException(
          ("%shas %d bytes of text in front of the archive, such as an ssh banner or what a login"
                  + " script prints; copy it again without them, or cut them off: tail -c +%d")
              .formatted(is, text.getAsInt(), text.getAsInt() + 1));
    }
    if (isPacked) {
      in.transferTo(OutputStream.nullOutputStream()); // damage explains it best, if there is any
      throw new RefusedException(
          is
              + (Arrays.equals(start, new byte[start.length]) // a tar of no file is zeros
                  ? "is empty; the command that wrote it probably failed"
                  : "is not the kind of archive that its name says; it may contain an error message, or"
                      + " its beginning may be damaged or truncated")
              + "; copy it again");
    }
    return Packing.NONE;
  }

  static byte[] peek(InputStream in, int bytes) throws IOException {
    in.mark(bytes);
    byte[] start = in.readNBytes(bytes);
    in.reset();
    return start;
  }

  private static IOException damaged(Exception e) {
    String reason = e instanceof IOException io ? OutputFile.reason(io) : e.toString();
    return new IOException(
        "the archive is damaged or truncated ("
            + (e instanceof EOFException
                ? "it is truncated"
                : Shown.foreign(reason, "it cannot be unpacked"))
            + "), so nothing in it was examined; that says nothing about the broker: copy it again",
        e);
  }
}
