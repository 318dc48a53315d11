package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaModifier;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.samples.Effort;

/**
 * The program passes its view to all code that reads evidence. A call of a released reader that
 * takes only a path would compile, and would miss the run's archives and renamed directories.
 */
@Tag(Effort.SLOW)
class NoSharedViewTest {
  /** Every method from which calls lead to the shared view. */
  private static final Set<JavaCodeUnit> SHARING = callersOfSharedView();

  @Test
  void theReleasedReadersUseTheSharedView() {
    assertTrue(
        SHARING.contains(
            ProgramClasses.ALL.get(PartitionDirectory.class).getMethod("list", Path.class)));
  }

  @Test
  void onlyPublicMethodsOfTheLibraryLeadToTheSharedView() {
    assertEquals(
        List.of(),
        SHARING.stream()
            .filter(method -> !isOfLibrary(method))
            .map(JavaCodeUnit::getFullName)
            .sorted()
            .toList());
  }

  @Test
  void aMethodThatIsGivenAViewUsesNoOther() {
    assertEquals(
        List.of(),
        SHARING.stream()
            .filter(method ->
                method.getRawParameterTypes().stream()
                    .anyMatch(type -> type.isEquivalentTo(EvidenceView.class)))
            .map(JavaCodeUnit::getFullName)
            .sorted()
            .toList());
  }

  private static boolean isOfLibrary(JavaCodeUnit method) {
    return method.getModifiers().contains(JavaModifier.PUBLIC)
        && method.getOwner().getPackageName().matches("org\\.logdiff\\.(format|analysis)\\b.*");
  }

  private static Set<JavaCodeUnit> callersOfSharedView() {
    Deque<JavaCodeUnit> open = new ArrayDeque<>();
    open.add(ProgramClasses.ALL.get(EvidenceView.class).getMethod("shared"));
    Set<JavaCodeUnit> callers = new HashSet<>();
    while (!open.isEmpty()) {
      JavaCodeUnit method = open.pop();
      if (callers.add(method)) {
        method.getAccessesToSelf().forEach(call -> open.add(call.getOrigin()));
      }
    }
    return callers;
  }
}
