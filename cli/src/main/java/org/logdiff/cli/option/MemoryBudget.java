package org.logdiff.cli.option;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;

/** As {@link MemorySize}, and {@value #AUTO}: a quarter of what the machine has free. */
public final class MemoryBudget implements ITypeConverter<Long> {
  public static final String AUTO = "auto";

  /** Where the system does not tell what is free, and the least elsewhere. */
  static final long UNKNOWN_BYTES = 512L << 20;

  static final long LEAST_BYTES = 64L << 20;

  private static final int FRACTION = 4;
  private static final Pattern AVAILABLE = Pattern.compile("MemAvailable: +([0-9]{1,15}) kB");
  private static final Pattern TOTAL = Pattern.compile("MemTotal: +([0-9]{1,15}) kB");
  private static final Pattern OWN_GROUP_V2 = Pattern.compile("(?m)^0::/(.*)$");
  private static final Pattern OWN_GROUP_V1 =
      Pattern.compile("(?m)^\\d+:(?:\\w+,)*memory(?:,\\w+)*:/(.*)$");

  /** For no limit, cgroup v2 has "max", and v1 a number of 19 digits. */
  private static final Pattern LIMIT = Pattern.compile("\\A([0-9]{1,18})\\s*\\z");

  private final Path root;

  public MemoryBudget() {
    this(Path.of("/"));
  }

  /**
   * @param root of the file system that the kernel shows itself in
   */
  MemoryBudget(Path root) {
    this.root = root;
  }

  @Override
  public Long convert(String text) {
    return text.equals(AUTO) ? fractionOfFree() : new MemorySize().convert(text);
  }

  /**
   * For all processes of a service that runs for months: the limit of its container or systemd
   * unit, but at most half of the machine, which other programs share.
   */
  public long ofService() {
    return ofService(
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize());
  }

  /**
   * @param limitBytes as the JVM sees it: that of its cgroup, or else the machine's memory
   */
  long ofService(long limitBytes) {
    long machineKib = number("proc/meminfo", TOTAL).orElse(limitBytes >> 10);
    return Math.min(limitBytes, (machineKib << 10) / 2);
  }

  private long fractionOfFree() {
    OptionalLong available = number("proc/meminfo", AVAILABLE);
    if (available.isEmpty()) {
      return UNKNOWN_BYTES;
    }
    long free = available.getAsLong() << 10;
    // A container is not told what the machine has left, only killed above its own limit.
    long limit =
        Math.min(
            lowestLimit("sys/fs/cgroup", "memory.max", OWN_GROUP_V2),
            lowestLimit("sys/fs/cgroup/memory", "memory.limit_in_bytes", OWN_GROUP_V1));
    return Math.max(LEAST_BYTES, Math.min(free, limit) / FRACTION);
  }

  /**
   * Of the process's cgroup and those above it; MAX_VALUE for none. A container usually has its own
   * cgroup mounted as the root, and a systemd unit does not. Source: cgroups(7).
   */
  private long lowestLimit(String mount, String file, Pattern ownGroup) {
    String group = mount;
    long lowest = Long.MAX_VALUE;
    for (String name : found("proc/self/cgroup", ownGroup).orElse("").split("/")) {
      group += "/" + name;
      lowest = Math.min(lowest, number(group + "/" + file, LIMIT).orElse(Long.MAX_VALUE));
    }
    return Math.min(lowest, number(mount + "/" + file, LIMIT).orElse(Long.MAX_VALUE));
  }

  private OptionalLong number(String file, Pattern pattern) {
    Optional<String> digits = found(file, pattern);
    return digits.isEmpty() ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(digits.get()));
  }

  private Optional<String> found(String file, Pattern pattern) {
    try {
      Matcher found = pattern.matcher(Files.readString(root.resolve(file)));
      return found.find() ? Optional.of(found.group(1)) : Optional.empty();
    } catch (IOException | InvalidPathException e) {
      return Optional.empty(); // another system, or an older kernel
    }
  }
}
