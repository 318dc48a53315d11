package org.logdiff.brokers.cluster;

import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_void;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.HashMap;
import java.util.Map;

/**
 * The Java agent of a {@link Hold}, which runs inside logdiff-repair. Its jar has only this class,
 * so it must have no nested one.
 */
public final class HoldAgent implements ClassFileTransformer {
  static final String HELD = "The trial holds the program at ";

  private static final Map<String, Integer> REACHED = new HashMap<>();
  private static String wanted;
  private static Path marker;

  private HoldAgent() {}

  /**
   * @param argument the point, a comma, and the file that exists while the program is held
   */
  public static void premain(String argument, Instrumentation instrumentation) {
    String[] parts = argument.split(",", 2);
    wanted = parts[0];
    marker = Path.of(parts[1]);
    instrumentation.addTransformer(new HoldAgent());
  }

  @Override
  public byte[] transform(
      ClassLoader loader, String name, Class<?> redefined, ProtectionDomain domain, byte[] bytes) {
    return switch (name) {
      case "org/logdiff/repair/run/Changes" -> reportingFrom(bytes, "make", "before", "after");
      case "org/logdiff/repair/run/Operator" -> reportingFrom(bytes, "begin", "step", "announced");
      case "org/logdiff/repair/step/Readmission" ->
          reportingFrom(bytes, "finish", "taken-out", "copied");
      case "org/logdiff/repair/writer/Journal" -> reportingFrom(bytes, "save", "saving", "saved");
      case null, default -> null;
    };
  }

  private static byte[] reportingFrom(byte[] bytes, String method, String entry, String exit) {
    boolean[] hasBegun = {false};
    CodeTransform reporting =
        (code, element) -> {
          if (!hasBegun[0]) {
            hasBegun[0] = true;
            report(code, entry);
          }
          if (element instanceof ReturnInstruction) {
            report(code, exit);
          }
          code.with(element);
        };
    return ClassFile.of()
        .transformClass(
            ClassFile.of().parse(bytes),
            ClassTransform.transformingMethodBodies(
                each -> each.methodName().equalsString(method), reporting));
  }

  private static void report(CodeBuilder code, String kind) {
    code.loadConstant(kind)
        .invokestatic(
            ClassDesc.of(HoldAgent.class.getName()),
            "reach",
            MethodTypeDesc.of(CD_void, CD_String));
  }

  /** The program calls this at each point. */
  public static void reach(String kind) throws IOException, InterruptedException {
    String point = kind + REACHED.merge(kind, 1, Integer::sum);
    if (point.matches(wanted)) {
      Files.writeString(marker, Long.toString(ProcessHandle.current().pid()));
      System.err.println(HELD + point + ".");
      while (Files.exists(marker)) {
        Thread.sleep(50);
      }
    }
  }
}
