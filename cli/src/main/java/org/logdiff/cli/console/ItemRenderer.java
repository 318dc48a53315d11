package org.logdiff.cli.console;

import java.io.IOException;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.WholeBatch;

/** Writes what an inspection finds in one form, as it comes. */
public interface ItemRenderer {
  void render(Item item) throws IOException;

  /** Whether it has taken a batch with all its records; if not, it gets them one by one. */
  default boolean takes(WholeBatch batch) throws IOException {
    return false;
  }

  /** Something could not be done; complaints go elsewhere too. */
  void failed(String complaint) throws IOException;

  /** Nothing more comes. */
  default void finished() throws IOException {}
}
