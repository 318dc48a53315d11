package org.logdiff.cli.fleet;

import java.io.IOException;
import java.util.Optional;

/** The folder of a fleet's results, on any file system. Names are relative to it. */
public interface ResultFiles {
  /** Empty if it is not there. */
  Optional<byte[]> read(String name) throws IOException;

  /** Whole or not at all, in place of what is there. */
  void write(String name, byte[] content) throws IOException;

  void delete(String name) throws IOException;
}
