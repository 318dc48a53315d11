package org.logdiff.repair.step;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ValuesFileTest {
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 255, 256, 70_000})
  void theChecksumIsThatOfCksum(int bytes, @TempDir Path folder) throws Exception {
    byte[] content = new byte[bytes];
    new Random(bytes).nextBytes(content);
    Path file = Files.write(folder.resolve("values"), content);
    assertEquals(
        new ProcessBuilder("cksum")
            .redirectInput(file.toFile())
            .start()
            .inputReader(UTF_8)
            .readLine(),
        ValuesFile.of(file).checksum());
  }
}
