import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import io.apicurio.registry.resolver.SchemaLookupResult;
import io.apicurio.registry.resolver.SchemaParser;
import io.apicurio.registry.resolver.SchemaResolver;
import io.apicurio.registry.resolver.data.Record;
import io.apicurio.registry.serde.avro.AvroKafkaSerializer;
import io.apicurio.registry.serde.avro.NonRecordContainer;
import io.apicurio.registry.serde.protobuf.ProtobufKafkaSerializer;
import java.io.File;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericRecordBuilder;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serializer;

/**
 * Prints the lines of records.tsv with Apicurio's own serializers. Only the registry is replaced.
 * Run it in this folder, with the Avro and Protobuf serdes of one release on the class path:
 *
 * <pre>java -cp 'LIB/*' Make.java RELEASE</pre>
 */
@SuppressWarnings({"rawtypes", "unchecked"})
public class Make {
  private static final String PREFIX = "apicurio.registry.";

  public static void main(String[] args) throws Exception {
    boolean isOld = args[0].startsWith("2");
    Object fruit =
        new GenericRecordBuilder(new Schema.Parser().parse(new File("31.avsc")))
            .set("farm", "north")
            .set("id", 17)
            .build();
    Object bytes =
        new NonRecordContainer(
            Schema.create(Schema.Type.BYTES), ByteBuffer.wrap(new byte[] {1, 2, 3}));
    String handler = PREFIX + "id-handler";
    String serde = "io.apicurio.registry.serde.";
    String headers = PREFIX + "headers.enabled";
    Map<String, String> eightBytes =
        Map.of(
            headers,
            "false",
            handler,
            serde + (isOld ? "DefaultIdHandler" : "Legacy8ByteIdHandler"));
    List<Map<String, String>> framings =
        List.of(
            Map.of(headers, "true", PREFIX + "use-id", "globalId"),
            Map.of(headers, "true", PREFIX + "use-id", "contentId"),
            eightBytes,
            Map.of(
                headers,
                "false",
                handler,
                serde + (isOld ? "Legacy4ByteIdHandler" : "Default4ByteIdHandler")));
    for (Map<String, String> framing : framings) {
      for (String encoding : List.of("BINARY", "JSON")) {
        Map<String, String> settings = new HashMap<>(framing);
        settings.put(PREFIX + "avro.encoding", encoding);
        String json = "{\"farm\":\"north\",\"id\":17}";
        print(args[0], new AvroKafkaSerializer(registry(31)), settings, fruit, json);
      }
      String json = "{\"fruit\":\"pear\",\"change\":-11}";
      print(args[0], new ProtobufKafkaSerializer(registry(33)), framing, weight(), json);
    }
    print(args[0], new AvroKafkaSerializer(registry(32)), eightBytes, bytes, "\"AQID\"");
  }

  /** A message of the second type in 33.proto. */
  private static Object weight() throws Exception {
    FileDescriptorProto file =
        FileDescriptorProto.newBuilder()
            .setName("33.proto")
            .setSyntax("proto3")
            .setPackage("farm")
            .addMessageType(
                DescriptorProto.newBuilder().setName("Crate").addField(field("label", 1, "STRING")))
            .addMessageType(
                DescriptorProto.newBuilder()
                    .setName("Weight")
                    .addField(field("fruit", 1, "STRING"))
                    .addField(field("change", 2, "SINT32")))
            .build();
    Descriptor type =
        FileDescriptor.buildFrom(file, new FileDescriptor[0]).findMessageTypeByName("Weight");
    return DynamicMessage.newBuilder(type)
        .setField(type.findFieldByNumber(1), "pear")
        .setField(type.findFieldByNumber(2), -11)
        .build();
  }

  private static FieldDescriptorProto.Builder field(String name, int number, String type) {
    return FieldDescriptorProto.newBuilder()
        .setName(name)
        .setNumber(number)
        .setType(FieldDescriptorProto.Type.valueOf("TYPE_" + type));
  }

  /** Answers each lookup with the record's own schema and this id. */
  private static SchemaResolver registry(long id) {
    SchemaParser[] parser = new SchemaParser[1];
    return (SchemaResolver)
        Proxy.newProxyInstance(
            SchemaResolver.class.getClassLoader(),
            new Class<?>[] {SchemaResolver.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("configure")) {
                parser[0] = (SchemaParser) arguments[1];
              }
              return method.getName().equals("resolveSchema")
                  ? SchemaLookupResult.builder()
                      .globalId(id)
                      .contentId(id)
                      .parsedSchema(parser[0].getSchemaFromData((Record) arguments[0]))
                      .build()
                  : null;
            });
  }

  private static void print(
      String release,
      Serializer serializer,
      Map<String, String> settings,
      Object data,
      String json) {
    for (boolean isKey : List.of(true, false)) {
      serializer.configure(new HashMap<>(settings), isKey);
      RecordHeaders headers = new RecordHeaders();
      byte[] bytes = serializer.serialize("fruit", headers, data);
      StringJoiner line = new StringJoiner("\t").add(release).add(isKey ? "KEY" : "VALUE");
      line.add(json).add(HexFormat.of().formatHex(bytes));
      headers.forEach(each -> line.add(each.key() + "=" + HexFormat.of().formatHex(each.value())));
      System.out.println(line);
    }
  }
}
