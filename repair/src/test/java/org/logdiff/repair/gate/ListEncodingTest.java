package org.logdiff.repair.gate;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.logdiff.repair.gate.SavedTopic.assertSays;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lists of keys that have passed through a code page. */
class ListEncodingTest {
  private static final Charset WINDOWS = Charset.forName("windows-1252");
  private static final List<String> LIVE =
      List.of("Zürich", "Cancún", "Łódź", "Straße", "Minato 港");

  private SavedTopic topic;

  @BeforeEach
  void open(@TempDir Path folder) throws IOException {
    topic = new SavedTopic(folder);
  }

  @AfterEach
  void close() throws IOException {
    topic.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"%s", "{\"city\":\"%s\",\"n\":1}"})
  void aGarbledListDeletesOnlyKeysInAscii(String key) throws IOException {
    save(key, List.of("London", "Oslo"), "Gone");
    Map<String, String> bestFit = Map.of("Łódź", "Lodz", "Straße", "Strasse", "Zürich", "Zuerich");
    for (UnaryOperator<String> change :
        List.<UnaryOperator<String>>of(
            city -> new String(city.getBytes(UTF_8), WINDOWS),
            city -> new String(city.getBytes(UTF_8), Charset.forName("IBM437")),
            city -> new String(city.getBytes(WINDOWS), UTF_8),
            city -> new String(city.getBytes(WINDOWS), WINDOWS),
            city -> city.replaceAll("\\P{ASCII}", ""),
            city -> bestFit.getOrDefault(city, city.replace('ú', 'u')))) {
      topic.answer(0, list(change.andThen(city -> city + ",1")::apply, "London", "Oslo"));
      assertEquals(1, deletions());
    }
  }

  @Test
  void aDatabaseMayConvertATextBeforeItSpellsOutTheBytes() throws IOException {
    save("%s", List.of("London", "Oslo"), "Gone");
    for (UnaryOperator<String> change :
        List.<UnaryOperator<String>>of(
            city -> HexFormat.of().formatHex(city.getBytes(ISO_8859_1)),
            city -> Base64.getEncoder().encodeToString(city.getBytes(ISO_8859_1)))) {
      assertSays(
          topic.answer(0, list(change, "London", "Oslo")), "5 keys with characters outside ASCII");
      assertEquals(1, deletions());
    }
  }

  @Test
  void aKnownKeyProvesOnlyItsOwnCharacters() throws IOException {
    save("%s", List.of("München", "Oslo"), "Lübeck");
    topic.answer(0, list(city -> city.equals("Łódź") ? "Lodz" : city, "München", "Oslo"));
    assertEquals(1, deletions());
    assertEquals("delete", topic.decided().get("L\\xC3\\xBCbeck"));
  }

  @Test
  void oneGarbledRowRefutesTheProof() throws IOException {
    save("%s", List.of("München", "Oslo"), "Lübeck");
    for (String garbled : List.of("ZÃ¼rich", "Z?rich", "Z\uFFFDrich")) {
      topic.answer(0, list(city -> city.replace("Zürich", garbled), "München", "Oslo"));
      assertEquals(0, deletions());
    }
  }

  @Test
  void aListInACodePageIsRefusedAtItsFirstStrayByte() throws IOException {
    save("%s", List.of("London", "Oslo"), "Gone");
    assertSays(
        topic.answer(1, "list.txt", list(city -> city, "London", "Oslo").getBytes(WINDOWS)),
        "line 3",
        "Save the file as UTF-8");
  }

  @Test
  void aTableInACodePageIsRefusedOnlyForAKeyThatIsDecided() throws IOException {
    save("%s", List.of("London", "Oslo"), "Gone");
    String blank = topic.blankTable().substring(1);
    topic.answer(0, "table.csv", filled(blank, "Gone"));
    assertEquals(1, deletions());
    assertSays(
        topic.answer(1, "table.csv", filled(blank, "Zürich")), ", line ", "Save the file as UTF-8");
  }

  private static byte[] filled(String table, String deleted) {
    return table
        .lines()
        .map(row -> row.contains(deleted) ? row.replaceFirst(",", ",delete") : row)
        .collect(Collectors.joining("\n"))
        .getBytes(WINDOWS);
  }

  private void save(String key, List<String> undisputed, String deleted) throws IOException {
    topic.save(
        undisputed.stream().map(key::formatted).toList(),
        Stream.concat(LIVE.stream(), Stream.of(deleted)).map(key::formatted).toList());
  }

  private static String list(UnaryOperator<String> change, String... undisputed) {
    String head = change.apply("a").contains(",") ? "city,n\n" : "";
    return Stream.concat(Stream.of(undisputed), LIVE.stream())
        .map(change)
        .collect(Collectors.joining("\n", head, "\nEND\n"));
  }

  private long deletions() throws IOException {
    return topic.decided().values().stream().filter("delete"::equals).count();
  }
}
