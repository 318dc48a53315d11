package org.logdiff.cli.input.unpack;

import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.commons.compress.archivers.ArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.logdiff.format.disk.MacFiles;
import org.logdiff.format.disk.StandIns;
import org.logdiff.format.privacy.Shown;
import org.logdiff.live.file.CaseClashes;

/**
 * Puts the files of one archive into a directory. An entry that is no file or directory, or whose
 * name leads out of that place, is refused by name.
 */
final class ArchiveEntries {
  /** More are counted only: an archive may hold a million links. */
  private static final int MOST_TOLD = 20;

  private final TemporaryPlace place;
  private final Path root;
  private final CaseClashes names;
  private final List<String> trouble = new ArrayList<>();
  private int refused;
  private int appleDoubles;

  ArchiveEntries(TemporaryPlace place, Path root) {
    this.place = place;
    this.root = root;
    names = new CaseClashes(root);
  }

  StandIns.Unpacked ofTar(InputStream plain) throws IOException {
    VerifiedTar tar = new VerifiedTar(plain);
    for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
      boolean isPlain =
          !entry.isSymbolicLink()
              && !entry.isLink()
              && !entry.isCharacterDevice()
              && !entry.isBlockDevice()
              && !entry.isFIFO();
      entry(entry, isPlain, entry.getRealSize(), tar);
    }
    return unpacked();
  }

  StandIns.Unpacked ofZip(Path file) throws IOException {
    try (VerifiedZip zip = new VerifiedZip(file)) {
      for (ZipArchiveEntry entry : zip.entries()) {
        zip.read(entry, content -> entry(entry, !entry.isUnixSymlink(), entry.getSize(), content));
      }
    }
    return unpacked();
  }

  private void entry(ArchiveEntry entry, boolean isPlain, long sizeBytes, InputStream content)
      throws IOException {
    if (!isPlain) {
      refuse(entry, "is a link or a device");
      return;
    }
    Optional<Path> target = target(root, entry.getName());
    if (target.isEmpty()) {
      refuse(entry, "points outside the archive");
      return;
    }
    if (entry.isDirectory()) {
      if (!entry.getName().startsWith(MacFiles.FINDER_FOLDER + "/")) {
        requireOwnName(target.get());
        place.createDirectories(target.get());
      }
      return;
    }
    PushbackInputStream bytes = new PushbackInputStream(content, MacFiles.MAGIC_BYTES);
    if (isAppleDouble(target.get(), bytes)) {
      appleDoubles++;
      return;
    }
    requireOwnName(target.get());
    place.expect(sizeBytes);
    place.createDirectories(target.get().getParent());
    place.write(bytes, target.get());
    if (entry.getLastModifiedDate() != null) {
      Files.setLastModifiedTime(
          target.get(), FileTime.fromMillis(entry.getLastModifiedDate().getTime()));
    }
  }

  private void requireOwnName(Path target) throws RefusedException {
    Optional<String> clash = names.claim(root.relativize(target));
    if (clash.isPresent()) {
      throw new RefusedException(
          "cannot be unpacked: "
              + Shown.foreign(clash.get(), "two names differ only in case")
              + "; set TMPDIR to a folder on a case-sensitive disk");
    }
  }

  /** What macOS adds to an archive for the attributes of a file. The broker never had it. */
  private static boolean isAppleDouble(Path file, PushbackInputStream content) throws IOException {
    if (!MacFiles.isName(file.getFileName().toString())) {
      return false;
    }
    byte[] start = content.readNBytes(MacFiles.MAGIC_BYTES);
    content.unread(start);
    return MacFiles.isMagic(start);
  }

  /** Where an entry goes: below the root, as tar itself puts a name that begins with a slash. */
  private static Optional<Path> target(Path root, String name) {
    try {
      String relative = name.replace('\\', '/').replaceFirst("^/+", "");
      Path target = root.resolve(relative).normalize();
      return target.startsWith(root) && !Path.of(relative).startsWith("..")
          ? Optional.of(target)
          : Optional.empty();
    } catch (InvalidPathException e) {
      return Optional.empty();
    }
  }

  private void refuse(ArchiveEntry entry, String why) {
    if (++refused <= MOST_TOLD) {
      trouble.add(entry.getName() + " " + why + ", and was not unpacked");
    }
  }

  private StandIns.Unpacked unpacked() {
    if (refused > MOST_TOLD) {
      trouble.add(refused - MOST_TOLD + " more entries were not unpacked");
    }
    return new StandIns.Unpacked(
        root,
        trouble,
        appleDoubles == 0
            ? List.of()
            : List.of("macOS metadata files (._NAME, AppleDouble) were skipped: " + appleDoubles));
  }
}
