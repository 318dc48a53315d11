package org.logdiff.analysis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.compare.PartitionComparison;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.FewerCauses;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.KnownCauses;

/**
 * Loads a second copy of logdiff's classes, in which the comparison calls {@link FewerCauses}
 * instead of {@link KnownCauses}. So the product needs no switch, and other tests are not touched.
 */
public final class WithFewerCauses extends ClassLoader {
  public WithFewerCauses() {
    super(WithFewerCauses.class.getClassLoader());
  }

  /** As {@link TwoFaultsCampaign#violationsOf}, in a logdiff that knows no lost range. */
  static List<String> violationsOf(long first, long count, boolean prints) {
    return new WithFewerCauses()
        .call(TwoFaultsCampaign.class, "violationsOf", first, count, prints);
  }

  /** Calls a static method that returns a list of strings, in the second copy of its class. */
  public List<String> call(Class<?> owner, String name, Object... arguments) {
    try {
      Method method =
          Stream.of(loadClass(owner.getName()).getDeclaredMethods())
              .filter(each -> each.getName().equals(name))
              .findAny()
              .orElseThrow();
      method.setAccessible(true);
      return ((List<?>) method.invoke(null, arguments)).stream().map(String.class::cast).toList();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (!name.startsWith("org.logdiff.")) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      return loaded == null ? findClass(name) : loaded;
    }
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    try (InputStream file = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
      if (file == null) {
        throw new ClassNotFoundException(name);
      }
      byte[] bytes = file.readAllBytes();
      if (name.equals(PartitionComparison.class.getName())) {
        bytes = withFewerCauses(bytes);
      }
      return defineClass(name, bytes, 0, bytes.length);
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  /** The two names have the same length, so the class file stays valid. */
  private static byte[] withFewerCauses(byte[] classFile) {
    String text = new String(classFile, ISO_8859_1);
    String known = KnownCauses.class.getName().replace('.', '/');
    if (!text.contains(known)) {
      throw new IllegalStateException("PartitionComparison no longer calls KnownCauses");
    }
    return text.replace(known, FewerCauses.class.getName().replace('.', '/')).getBytes(ISO_8859_1);
  }
}
