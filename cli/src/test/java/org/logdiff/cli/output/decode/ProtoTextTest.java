package org.logdiff.cli.output.decode;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.Descriptors.FileDescriptor;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The options and the built-in imports that change how a record is decoded. */
class ProtoTextTest {
  private static String decode(String text, String hex, Integer... indexes) throws Exception {
    var parsed = ProtoText.parse(text);
    FileDescriptor file =
        FileDescriptor.buildFrom(
            parsed,
            parsed.getDependencyList().stream()
                .map(ProtobufDescriptors.WELL_KNOWN::get)
                .toArray(FileDescriptor[]::new));
    ByteBuffer payload = ByteBuffer.wrap(HexFormat.of().parseHex(hex));
    return ProtobufJson.of(
            new ProtobufMessage(List.of(indexes), Optional.empty(), payload).typeIn(file),
            payload,
            FieldForm.PRESENT)
        .json()
        .replace('"', '\'');
  }

  @Test
  void aDeclaredMapEntryMakesAMapAndCountsInTheIndexes() throws Exception {
    String text =
        """
        syntax = "proto3";
        message M {
          repeated TagsEntry tags = 1;
          message TagsEntry { option map_entry = true; string key = 1; int32 value = 2; }
          message Inner { int32 n = 1; }
        }
        """;
    assertEquals("{'tags':{'a':7}}", decode(text, "0a050a01611007", 0));
    assertEquals("{'n':7}", decode(text, "0807", 0, 1));
  }

  @Test
  void typeAndApiAreBuiltIn() throws Exception {
    String text =
        """
        syntax = "proto3";
        import "google/protobuf/type.proto";
        import "google/protobuf/api.proto";
        message M { google.protobuf.Type type = 1; google.protobuf.Api api = 2; }
        """;
    assertEquals(
        "{'type':{'name':'a'},'api':{'name':'b'}}", decode(text, "0a030a016112030a0162", 0));
  }

  @ParameterizedTest
  @CsvSource({
    "option features.message_encoding = DELIMITED;, '', [features.message_encoding = LENGTH_PREFIXED]",
    "'', [features.message_encoding = DELIMITED], ''"
  })
  void delimitedMessagesKeepTheirNames(String ofFile, String ofFirst, String ofSecond)
      throws Exception {
    String text =
        """
        edition = "2023";
        %s
        message M { Inner a = 1 %s; Inner b = 2 %s; map<int32, Inner> c = 3; Colour d = 4; }
        message Inner { int32 n = 1; }
        enum Colour { RED = 0; BLUE = 1; }
        """
            .formatted(ofFile, ofFirst, ofSecond);
    assertEquals(
        "{'a':{'n':7},'b':{'n':8},'c':{'1':{'n':9}},'d':'BLUE'}",
        decode(text, "0b08070c" + "12020808" + "1a06080112020809" + "2001", 0));
  }
}
