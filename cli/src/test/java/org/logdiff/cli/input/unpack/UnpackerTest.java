package org.logdiff.cli.input.unpack;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.luben.zstd.ZstdOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import net.jpountz.lz4.LZ4FrameOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.apache.commons.compress.archivers.zip.ZipEncodingHelper;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.format.disk.StandIns.Unpacked;
import org.logdiff.samples.Effort;
import org.tukaani.xz.LZMA2Options;
import org.tukaani.xz.XZOutputStream;

/** Archives as people make them, whole and damaged. */
@Tag(Effort.SLOW)
class UnpackerTest {
  private static final Map<String, String> SMALL =
      new TreeMap<>(Map.of("foo-0/a.log", "first", "foo-0/b.log", "second", "meta", "third"));

  @TempDir Path folder;

  private final byte[] content = new byte[1_500_000];
  private TemporaryPlace place;
  private Unpacker unpacker;

  @BeforeEach
  void makeContent() throws IOException {
    new Random(1).nextBytes(content);
    Arrays.fill(content, 10_000, 200_000, (byte) 0);
    place = new TemporaryPlace(Files.createDirectory(folder.resolve("tmp")));
    unpacker = new Unpacker(place);
  }

  @AfterEach
  void leavesNothing() throws IOException {
    place.remove();
    try (var left = Files.list(folder.resolve("tmp"))) {
      assertEquals(List.of(), left.toList());
    }
  }

  private Unpacked unpack(Path file) throws IOException {
    return unpacker.unpack(file).orElseThrow();
  }

  private static OutputStream packing(OutputStream to, String how) throws IOException {
    return switch (how) {
      case "gz" -> new GZIPOutputStream(to);
      case "zst" -> new ZstdOutputStream(to).setChecksum(true);
      case "bz2" -> new BZip2CompressorOutputStream(to, 1);
      case "xz" -> new XZOutputStream(to, new LZMA2Options(1));
      case "lz4" ->
          new LZ4FrameOutputStream(
              to,
              LZ4FrameOutputStream.BLOCKSIZE.SIZE_64KB,
              LZ4FrameOutputStream.FLG.Bits.BLOCK_INDEPENDENCE,
              LZ4FrameOutputStream.FLG.Bits.CONTENT_CHECKSUM);
      default -> to;
    };
  }

  private byte[] contentOf(String name) {
    byte[] other = content.clone();
    new Random(name.hashCode()).nextBytes(other);
    System.arraycopy(content, 0, other, 0, 300_000);
    return other;
  }

  private Path tar(String how) throws IOException {
    Path file = folder.resolve("kafka1.tar." + how);
    try (TarArchiveOutputStream tar =
        new TarArchiveOutputStream(packing(Files.newOutputStream(file), how))) {
      for (String name : List.of("a.log", "b.log", "c.log")) {
        TarArchiveEntry entry = new TarArchiveEntry("kafka1/foo-0/" + name);
        entry.setSize(content.length);
        entry.setModTime(1_700_000_000_000L);
        tar.putArchiveEntry(entry);
        tar.write(contentOf(name));
        tar.closeArchiveEntry();
      }
    }
    return file;
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "gz", "zst", "bz2", "xz", "lz4"})
  @Tag(Effort.LONG)
  void tarArchives(String how) throws IOException {
    Unpacked unpacked = unpack(tar(how));
    assertEquals(List.of(), unpacked.trouble());
    Path log = unpacked.path().resolve("kafka1/foo-0/b.log");
    assertArrayEquals(contentOf("b.log"), Files.readAllBytes(log));
    assertEquals(1_700_000_000_000L, Files.getLastModifiedTime(log).toMillis());
  }

  @ParameterizedTest
  @ValueSource(strings = {"gz", "zst", "bz2", "xz", "lz4"})
  void singleFiles(String how) throws IOException {
    Path file = folder.resolve("a.log." + how);
    try (OutputStream out = packing(Files.newOutputStream(file), how)) {
      out.write(content);
    }
    assertArrayEquals(content, Files.readAllBytes(unpack(file).path()));
  }

  @Test
  void zipArchives() throws IOException {
    Path file = folder.resolve("kafka1.zip");
    try (ZipArchiveOutputStream zip = new ZipArchiveOutputStream(file)) {
      for (String name : List.of("kafka1/a.log", "kafka1\\foo-0\\b.log", "../c.log")) {
        zip.putArchiveEntry(new ZipArchiveEntry(name));
        zip.write(content);
        zip.closeArchiveEntry();
      }
    }
    Unpacked unpacked = unpack(file);
    assertArrayEquals(content, Files.readAllBytes(unpacked.path().resolve("kafka1/a.log")));
    assertArrayEquals(content, Files.readAllBytes(unpacked.path().resolve("kafka1/foo-0/b.log")));
    assertEquals(
        List.of("../c.log points outside the archive, and was not unpacked"), unpacked.trouble());
  }

  @Test
  void whatIsNoArchive() throws IOException {
    Path file = Files.write(folder.resolve("a.log"), content);
    assertEquals(Optional.empty(), unpacker.unpack(file));
    assertEquals(Optional.empty(), unpacker.unpack(Files.createFile(folder.resolve("empty"))));
  }

  /** Small enough to be cut and changed at every byte. */
  private static byte[] small(String how) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    if (how.equals("zip")) {
      try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
        for (Map.Entry<String, String> file : SMALL.entrySet()) {
          zip.putNextEntry(new ZipEntry(file.getKey()));
          zip.write(file.getValue().getBytes(StandardCharsets.ISO_8859_1));
        }
      }
      return bytes.toByteArray();
    }
    return packed(tarOf(SMALL), how);
  }

  private static byte[] tarOf(Map<String, String> files) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes)) {
      for (Map.Entry<String, String> file : files.entrySet()) {
        TarArchiveEntry entry = new TarArchiveEntry(file.getKey());
        entry.setSize(file.getValue().length());
        entry.setModTime(0);
        tar.putArchiveEntry(entry);
        tar.write(file.getValue().getBytes(StandardCharsets.ISO_8859_1));
        tar.closeArchiveEntry();
      }
    }
    return bytes.toByteArray();
  }

  private static byte[] packed(byte[] plain, String how) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = packing(bytes, how)) {
      out.write(plain);
    }
    return bytes.toByteArray();
  }

  private static byte[] joined(byte[]... parts) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    Arrays.stream(parts).forEach(bytes::writeBytes);
    return bytes.toByteArray();
  }

  private Unpacked unpack(byte[] archive) throws IOException {
    Files.deleteIfExists(folder.resolve("kafka1.tar"));
    return unpack(Files.write(folder.resolve("kafka1.tar"), archive));
  }

  private static Map<String, String> filesOf(Unpacked unpacked) throws IOException {
    Map<String, String> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(unpacked.path())) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        files.put(
            unpacked.path().relativize(file).toString(),
            Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    }
    return files;
  }

  private void assertRefused(String why, byte[] archive) {
    String said = assertThrows(IOException.class, () -> unpack(archive)).getMessage();
    assertTrue(said.contains(why), said);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "gz", "zst", "bz2", "xz", "lz4", "zip"})
  void anArchiveThatIsCutAnywhereIsRefused(String how) throws IOException {
    byte[] whole = small(how);
    assertEquals(SMALL, filesOf(unpack(whole)));
    // A tar is cut in and between its records. Zip ends with the length of a comment that is none.
    int step = how.isEmpty() ? 128 : 3;
    for (int length = whole.length - (how.equals("zip") ? 3 : step); length > 0; length -= step) {
      assertRefused("truncated", Arrays.copyOf(whole, length));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"gz", "zst", "bz2", "xz", "lz4", "zip"})
  void aChangedBitIsRefusedOrChangesNoFile(String how) throws IOException {
    byte[] whole = small(how);
    for (int at = 0; at < whole.length; at++) {
      byte[] changed = whole.clone();
      changed[at] ^= (byte) (1 << at % Byte.SIZE);
      Unpacked unpacked;
      try {
        unpacked = unpack(changed);
      } catch (IOException e) {
        continue;
      }
      assertTrue(!unpacked.trouble().isEmpty() || SMALL.equals(filesOf(unpacked)), "byte " + at);
    }
  }

  @Test
  void damageToTheHeadersOfATar() throws IOException {
    byte[] tar = small("");
    tar[1024] ^= 1;
    assertRefused("the checksum of a header is wrong", tar);
    Arrays.fill(tar, 1024, 2048, (byte) 0);
    assertRefused("is data after its end-of-archive mark", tar);
  }

  @ParameterizedTest
  @ValueSource(strings = {"gz", "zst", "bz2", "xz", "lz4"})
  void inSeveralMembersPackedTwiceOrWithSomethingBehindIt(String how) throws IOException {
    byte[] tar = small("");
    for (byte[] form :
        List.of(
            joined(
                packed(Arrays.copyOf(tar, 700), how),
                packed(Arrays.copyOfRange(tar, 700, tar.length), how)),
            packed(small("gz"), how),
            packed(small("zip"), how),
            joined(small(how), new byte[1001]),
            joined(small(how), "pod \"copy\" deleted\n".getBytes(StandardCharsets.UTF_8)))) {
      assertEquals(SMALL, filesOf(unpack(form)));
    }
  }

  @Test
  void asPzstdAndZstdLongWriteIt() throws IOException {
    byte[] frame = small("zst");
    byte[] skippable =
        ByteBuffer.allocate(12)
            .order(ByteOrder.LITTLE_ENDIAN)
            .putInt(0x184d2a50)
            .putInt(4)
            .putInt(frame.length)
            .array();
    assertEquals(SMALL, filesOf(unpack(joined(skippable, frame))));
    frame[5] = (byte) ((31 - 10) << 3); // the window descriptor: 2 GiB
    assertEquals(SMALL, filesOf(unpack(frame)));
  }

  @Test
  void whatMacOsAddsIsLeftAside() throws IOException {
    Map<String, String> files = new TreeMap<>(SMALL);
    files.put("foo-0/._kept", "by somebody else");
    Map<String, String> added = new TreeMap<>(files);
    added.put("foo-0/._a.log", "\0\5\26\7\0\2\0\0Mac OS X");
    Unpacked unpacked = unpack(tarOf(added));
    assertEquals(files, filesOf(unpacked));
    assertEquals(List.of(), unpacked.trouble());
    assertEquals(1, unpacked.remarks().size());
  }

  @Test
  void namesThatDifferOnlyInCaseNeverShareADirectory() throws IOException {
    Map<String, String> files =
        new TreeMap<>(Map.of("k/Orders-0/a.log", "1", "k/orders-0/b.log", "2"));
    Unpacked unpacked = unpack(tarOf(files));
    assertEquals(files, filesOf(unpacked));

    // The link makes the disk seem to ignore case.
    Path root = unpacked.path().getParent();
    Path link =
        Files.createSymbolicLink(
            root.resolveSibling(root.getFileName().toString().toUpperCase(Locale.ROOT)), root);
    assertEquals(SMALL, filesOf(unpack(tarOf(SMALL))));
    assertRefused("k/Orders-0 and k/orders-0 differ only in case", tarOf(files));
    Files.delete(link);
  }

  @Test
  void whatAFailedCopyLeavesIsNamed() throws IOException {
    assertRefused("is empty", new byte[0]);
    assertRefused("once decompressed, is empty", packed(new byte[0], "gz"));
    assertRefused("is empty", tarOf(Map.of()));
    byte[] banner = "Authorized use only.\r\n".getBytes(StandardCharsets.UTF_8);
    assertRefused("may contain an error message", banner);
    for (String how : List.of("", "gz", "zst", "zip")) {
      assertRefused("has 22 bytes of text in front", joined(banner, small(how)));
    }
    assertRefused("ssh banner", packed(joined(banner, small("")), "gz"));
  }

  @Test
  void aFailureToWriteIsNoDamage() throws IOException {
    assertRefused(
        "set TMPDIR", tarOf(new TreeMap<>(Map.of("a", "a file", "a/b/c", "and a directory"))));
  }

  @Test
  void linksAndNamesThatLeadOutside() throws IOException {
    Path file = folder.resolve("odd.tar");
    try (TarArchiveOutputStream tar = new TarArchiveOutputStream(Files.newOutputStream(file))) {
      TarArchiveEntry link = new TarArchiveEntry("foo-0", TarConstants.LF_SYMLINK);
      link.setLinkName("/etc");
      tar.putArchiveEntry(link);
      tar.closeArchiveEntry();
      for (String name : List.of("foo-0/passwd", "../outside", "a/../../outside", "a/../inside")) {
        TarArchiveEntry entry = new TarArchiveEntry(name);
        entry.setSize(1);
        tar.putArchiveEntry(entry);
        tar.write("x".getBytes(StandardCharsets.UTF_8));
        tar.closeArchiveEntry();
      }
      TarArchiveEntry absolute = new TarArchiveEntry("/var/lib/kafka/a", true);
      tar.putArchiveEntry(absolute);
      tar.closeArchiveEntry();
    }
    Unpacked unpacked = unpack(file);
    assertEquals(
        List.of(
            "foo-0 is a link or a device, and was not unpacked",
            "../outside points outside the archive, and was not unpacked",
            "a/../../outside points outside the archive, and was not unpacked"),
        unpacked.trouble());
    assertTrue(Files.exists(unpacked.path().resolve("inside")));
    assertTrue(Files.exists(unpacked.path().resolve("var/lib/kafka/a")));
    assertFalse(Files.isSymbolicLink(unpacked.path().resolve("foo-0")));
  }

  /** The size in the header is enough to refuse it: nothing is written. */
  @Test
  void moreThanTheLimit() throws IOException {
    Path file = folder.resolve("large.tar");
    try (OutputStream out = Files.newOutputStream(file)) {
      TarArchiveEntry entry = new TarArchiveEntry("a.log");
      entry.setSize(TemporaryPlace.MOST_BYTES_WITH_ZEROS + 1);
      byte[] header = new byte[512];
      entry.writeEntryHeader(header, ZipEncodingHelper.getZipEncoding("UTF-8"), true);
      out.write(header);
      out.write(content);
    }
    IOException refusal = assertThrows(IOException.class, () -> unpack(file));
    assertTrue(refusal.getMessage().contains("more than 1 TiB"), refusal.getMessage());
  }
}
