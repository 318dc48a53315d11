package org.logdiff.repair.run;

/** The call cannot be understood, so the run ends with status 2 before it does anything. */
public final class BadArguments extends RuntimeException {
  public BadArguments(String message) {
    super(message);
  }
}
