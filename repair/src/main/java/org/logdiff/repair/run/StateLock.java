package org.logdiff.repair.run;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Lets one repair of a cluster run at a time, because two would take each other's rebuild for an
 * interrupted one. It is made of plain files, which the scripts of earlier releases respect too.
 *
 * @param place a process id means something only on one host, and in one container of that host
 */
record StateLock(Path directory, String place, long pid) {
  private static final String CLAIM = "claim";

  static StateLock ofThisProcess(Path directory, String hostName) throws IOException {
    Path namespace = Path.of("/proc/self/ns/pid");
    String place =
        hostName + "-" + (Files.isSymbolicLink(namespace) ? Files.readSymbolicLink(namespace) : "");
    return new StateLock(
        directory, place.replaceAll("[^A-Za-z0-9-]", ""), ProcessHandle.current().pid());
  }

  /**
   * Two runs that both found the lock stale would remove each other's new lock. So each first
   * leaves a claim under its own name, and goes on only if it sees no other claim.
   */
  void take() throws IOException {
    Path own = Files.write(directory.resolve(CLAIM + "." + place + "." + pid), new byte[0]);
    try {
      checkOtherClaims(own);
      Path lock = directory.resolve("lock");
      String other = read(lock);
      String[] noted = read(directory.resolve("lock.place")).split(" ", -1);
      String otherPlace = noted.length == 2 && noted[0].equals(other) ? noted[1] : "";
      if (Files.exists(lock) && mayRun(otherPlace, other)) {
        throw new Stop(
            "%s repairs this cluster already. If it does not, remove %s."
                .formatted(name(otherPlace, other), lock));
      }
      // In this order, a lock never exists without its place.
      Files.deleteIfExists(lock);
      Files.deleteIfExists(directory.resolve("lock.place"));
      Files.writeString(directory.resolve("lock.place"), pid + " " + place + "\n");
      Files.writeString(lock, pid + "\n", StandardOpenOption.CREATE_NEW);
    } finally {
      Files.deleteIfExists(own);
    }
  }

  private void checkOtherClaims(Path own) throws IOException {
    try (DirectoryStream<Path> claims = Files.newDirectoryStream(directory, CLAIM + ".*")) {
      for (Path claim : claims) {
        String[] parts = claim.getFileName().toString().split("\\.", -1);
        String otherPlace = parts.length > 2 ? parts[1] : "";
        String other = parts[parts.length - 1];
        if (claim.equals(own)) {
          continue;
        }
        if (mayRun(otherPlace, other)) {
          throw new Stop(
              "%s is starting a repair of this cluster. If it is not, remove %s."
                  .formatted(name(otherPlace, other), claim));
        }
        Files.deleteIfExists(claim);
      }
    }
  }

  /** Nothing here can show that a run in another place has ended. Release 0.2.0 notes no place. */
  private boolean mayRun(String otherPlace, String other) {
    return isElsewhere(otherPlace)
        || (other.matches("\\d{1,18}")
            && Long.parseLong(other) != pid
            && ProcessHandle.of(Long.parseLong(other)).isPresent());
  }

  private boolean isElsewhere(String otherPlace) {
    return !otherPlace.isEmpty() && !otherPlace.equals(place);
  }

  private String name(String otherPlace, String other) {
    return "process "
        + other
        + (isElsewhere(otherPlace) ? " of another host or container (" + otherPlace + ")" : "");
  }

  private static String read(Path file) throws IOException {
    return Files.exists(file) ? Files.readString(file, ISO_8859_1).strip() : "";
  }

  void release() throws IOException {
    Files.deleteIfExists(directory.resolve("lock"));
  }
}
