package org.logdiff.cli.compare.script;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import java.util.Map;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.kafka.common.TopicPartition;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

/** Writes a {@link RepairPlan} as YAML, and reads it again. */
public final class PlanFields {
  private static final ObjectMapper FIELDS = mapper();

  private PlanFields() {}

  static String text(RepairPlan plan) {
    DumperOptions options = new DumperOptions();
    options.setWidth(ScriptText.WIDTH);
    return new Yaml(options).dump(FIELDS.convertValue(plan, Object.class));
  }

  /**
   * @throws IllegalArgumentException if the text has other fields than this release knows
   */
  public static RepairPlan parse(String text) {
    LoaderOptions options = new LoaderOptions();
    options.setCodePointLimit(Integer.MAX_VALUE);
    try {
      return FIELDS.convertValue(
          new Yaml(new SafeConstructor(options)).load(text), RepairPlan.class);
    } catch (JacksonException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  /** Shows that the fields are those that logdiff wrote. It is no signature. */
  public static String checksum(String text) {
    return DigestUtils.sha256Hex(text).substring(0, 32);
  }

  private static ObjectMapper mapper() {
    JsonMapper.Builder mapper =
        JsonMapper.builderWithJackson2Defaults()
            .changeDefaultPropertyInclusion(any -> JsonInclude.Value.ALL_NON_NULL)
            .addModule(
                new SimpleModule()
                    .addSerializer(TopicPartition.class, ToStringSerializer.instance)
                    .addDeserializer(TopicPartition.class, new AsValue())
                    .addKeyDeserializer(TopicPartition.class, new AsKey()))
            .withConfigOverride(
                boolean.class,
                own ->
                    own.setIncludeAsProperty(
                        JsonInclude.Value.construct(JsonInclude.Include.NON_DEFAULT, null)));
    for (Class<?> type : List.of(List.class, Map.class, String.class)) {
      mapper.withConfigOverride(
          type,
          own ->
              own.setIncludeAsProperty(
                      JsonInclude.Value.construct(
                          JsonInclude.Include.NON_EMPTY, JsonInclude.Include.ALWAYS))
                  .setNullHandling(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY)));
    }
    return mapper.build();
  }

  /** The partition of a name such as foo-0. */
  public static TopicPartition partition(String name) {
    return org.logdiff.format.TopicPartition.parse(name)
        .map(each -> new TopicPartition(each.topic(), each.partition()))
        .orElseThrow(() -> new IllegalArgumentException(name + " is no partition"));
  }

  private static final class AsValue extends ValueDeserializer<TopicPartition> {
    @Override
    public TopicPartition deserialize(JsonParser parser, DeserializationContext context) {
      return partition(parser.getString());
    }
  }

  private static final class AsKey extends KeyDeserializer {
    @Override
    public Object deserializeKey(String name, DeserializationContext context) {
      return partition(name);
    }
  }
}
