package org.logdiff.analysis.diagnosis.assess;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kafka.server.KafkaRaftServer;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.controller.ClusterControlManager;
import org.apache.kafka.controller.ConfigurationControlManager;
import org.apache.kafka.controller.FeatureControlManager;
import org.apache.kafka.controller.ReplicationControlManager;

/**
 * Asks Kafka's controller for a topic's minimum ISR. Neither that method nor the builders are
 * public.
 */
final class ControllerMinIsr {
  private ControllerMinIsr() {}

  static int of(ConfigRecord setting, List<PartitionRecord> partitions)
      throws ReflectiveOperationException {
    FeatureControlManager features = new FeatureControlManager.Builder().build();
    ConfigurationControlManager configs =
        build(
            ConfigurationControlManager.class,
            Map.of(
                "setKafkaConfigSchema",
                KafkaRaftServer.configSchema(),
                "setFeatureControl",
                features));
    Class<?> handler =
        Class.forName(ClusterControlManager.class.getName() + "$BrokerShutdownHandler");
    Object unusedHandler =
        Proxy.newProxyInstance(
            handler.getClassLoader(), new Class<?>[] {handler}, (proxy, method, arguments) -> null);
    ClusterControlManager cluster =
        build(
            ClusterControlManager.class,
            Map.of(
                "setFeatureControlManager", features, "setBrokerShutdownHandler", unusedHandler));
    ReplicationControlManager controller =
        build(
            ReplicationControlManager.class,
            Map.of(
                "setConfigurationControl",
                configs,
                "setClusterControl",
                cluster,
                "setFeatureControl",
                features));
    configs.replay(setting);
    controller.replay(
        new TopicRecord().setName(setting.resourceName()).setTopicId(partitions.get(0).topicId()));
    partitions.forEach(controller::replay);
    return (int) call(controller, "getTopicEffectiveMinIsr", setting.resourceName());
  }

  private static <T> T build(Class<T> type, Map<String, Object> setters)
      throws ReflectiveOperationException {
    Constructor<?> constructor =
        Class.forName(type.getName() + "$Builder").getDeclaredConstructor();
    constructor.setAccessible(true);
    Object builder = constructor.newInstance();
    for (Map.Entry<String, Object> setter : setters.entrySet()) {
      call(builder, setter.getKey(), setter.getValue());
    }
    return type.cast(call(builder, "build"));
  }

  private static Object call(Object target, String name, Object... arguments)
      throws ReflectiveOperationException {
    Method method =
        Stream.of(target.getClass().getDeclaredMethods())
            .filter(each -> each.getName().equals(name))
            .findAny()
            .orElseThrow();
    method.setAccessible(true);
    return method.invoke(target, arguments);
  }
}
