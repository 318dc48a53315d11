package org.logdiff.cli.input.unpack;

import java.io.IOException;

/** Why something is not unpacked, other than for damage. The message has the next step. */
final class RefusedException extends IOException {
  private static final long serialVersionUID = 1;

  RefusedException(String message) {
    super(message);
  }
}
