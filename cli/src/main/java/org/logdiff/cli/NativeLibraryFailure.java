package org.logdiff.cli;

import java.util.Map;
import java.util.Optional;

/** Recognises that a codec's native library could not be loaded, and names the way out. */
final class NativeLibraryFailure {
  /** By package. The other codecs have an implementation in Java. */
  private static final Map<String, String> CODECS =
      Map.of("org.xerial.snappy.", "snappy", "com.github.luben.zstd.", "zstd");

  private NativeLibraryFailure() {}

  /** The complaint; empty if the problem has another cause. */
  static Optional<String> behind(Throwable problem) {
    for (Throwable cause = problem; cause != null; cause = cause.getCause()) {
      if (cause instanceof Error && !(cause instanceof VirtualMachineError)) {
        for (Map.Entry<String, String> codec : CODECS.entrySet()) {
          if (isFrom(cause, codec.getKey())) {
            return Optional.of(complaint(codec.getValue()));
          }
        }
      }
    }
    return Optional.empty();
  }

  /** The thread that tries first gets the library's error, and later ones an error of the JVM. */
  private static boolean isFrom(Throwable error, String library) {
    for (StackTraceElement frame : error.getStackTrace()) {
      if (frame.getClassName().startsWith(library)) {
        return true;
      }
    }
    return String.valueOf(error.getMessage()).contains("initialize class " + library);
  }

  private static String complaint(String codec) {
    return "the native library for "
        + codec
        + " cannot be loaded. Keep logdiff on a file system that is not mounted noexec, and set"
        + " TMPDIR to a writable folder on such a file system (it is "
        + System.getProperty("java.io.tmpdir")
        + " now). On Alpine, install gcompat. Or copy the log dirs to another machine, and run"
        + " logdiff there.";
  }
}
