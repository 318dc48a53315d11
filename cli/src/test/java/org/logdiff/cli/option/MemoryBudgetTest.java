package org.logdiff.cli.option;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemoryBudgetTest {
  private static final String MEMORY = "MemTotal:  9000000 kB\nMemAvailable:    8388608 kB\n";

  @TempDir Path root;

  @Test
  void isAQuarterOfWhatIsFree() throws IOException {
    write("proc/meminfo", MEMORY);
    assertEquals(2L << 30, automatic());
    write("sys/fs/cgroup/memory.max", "max\n");
    assertEquals(2L << 30, automatic());
  }

  @Test
  void aContainerHasWhatItIsAllowed() throws IOException {
    write("proc/meminfo", MEMORY);
    write("sys/fs/cgroup/memory.max", "1073741824\n");
    assertEquals(256L << 20, automatic());
  }

  @Test
  void theLimitOfCgroupV1CountsToo() throws IOException {
    write("proc/meminfo", MEMORY);
    write("proc/self/cgroup", "5:cpu,cpuacct:/docker/1f\n4:memory:/docker/1f\n");
    write("sys/fs/cgroup/memory/memory.limit_in_bytes", "9223372036854771712\n");
    assertEquals(2L << 30, automatic());
    write("sys/fs/cgroup/memory/memory.limit_in_bytes", "1073741824\n");
    assertEquals(256L << 20, automatic());
    write("sys/fs/cgroup/memory/docker/1f/memory.limit_in_bytes", "536870912\n");
    assertEquals(128L << 20, automatic());
  }

  @Test
  void aUnitHasTheLowestLimitAboveIt() throws IOException {
    write("proc/meminfo", MEMORY);
    write("proc/self/cgroup", "0::/system.slice/logdiff.service\n");
    write("sys/fs/cgroup/system.slice/logdiff.service/memory.max", "max\n");
    write("sys/fs/cgroup/system.slice/memory.max", "1073741824\n");
    assertEquals(256L << 20, automatic());
  }

  @Test
  void aServiceHasItsLimitButAtMostHalfOfTheMachine() throws IOException {
    assertEquals(4L << 30, new MemoryBudget(root).ofService(8L << 30));
    write("proc/meminfo", "MemTotal:  8388608 kB\nMemAvailable:    1024 kB\n");
    assertEquals(2L << 30, new MemoryBudget(root).ofService(2L << 30));
    assertEquals(4L << 30, new MemoryBudget(root).ofService(8L << 30));
  }

  @Test
  void neverVeryLittle() throws IOException {
    write("proc/meminfo", "MemAvailable: 1024 kB\n");
    assertEquals(MemoryBudget.LEAST_BYTES, automatic());
  }

  @Test
  void whereNothingIsTold() {
    assertEquals(MemoryBudget.UNKNOWN_BYTES, automatic());
  }

  @Test
  void aSizeIsTakenAsItIs() {
    assertEquals(3L << 20, new MemoryBudget(root).convert("3m"));
  }

  private long automatic() {
    return new MemoryBudget(root).convert(MemoryBudget.AUTO);
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), text);
  }
}
