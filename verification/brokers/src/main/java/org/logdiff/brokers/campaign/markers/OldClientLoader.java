package org.logdiff.brokers.campaign.markers;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import org.logdiff.brokers.server.KafkaRelease;

/**
 * Loads {@link JavaClient} with the jars of Kafka 3.9, which has the older transaction protocol.
 */
final class OldClientLoader extends URLClassLoader {
  OldClientLoader() throws IOException {
    super(
        new URL[] {JavaClient.class.getProtectionDomain().getCodeSource().getLocation()},
        Client.class.getClassLoader());
    for (String jar : KafkaRelease.old("3.9.1").jars().split(File.pathSeparator, -1)) {
      addURL(Path.of(jar).toUri().toURL());
    }
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (!name.startsWith("org.apache.kafka.") && !name.equals(JavaClient.class.getName())) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      return loaded != null ? loaded : findClass(name);
    }
  }
}
