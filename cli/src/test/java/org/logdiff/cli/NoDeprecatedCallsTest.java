package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.Date;
import java.util.List;
import org.junit.jupiter.api.Test;

/** In place of the compiler's warning, which cannot tell our deprecated types from others'. */
class NoDeprecatedCallsTest {
  @Test
  void theProgramUsesNothingThatOthersHaveDeprecated() {
    assertEquals(List.of(), deprecatedCalls(ProgramClasses.ALL));
  }

  @Test
  void suchACallIsSeen() {
    assertEquals(1, deprecatedCalls(new ClassFileImporter().importClasses(Outdated.class)).size());
  }

  private static List<String> deprecatedCalls(JavaClasses classes) {
    return classes.stream()
        .flatMap(type -> type.getAccessesFromSelf().stream())
        .filter(access -> !access.getTargetOwner().getPackageName().startsWith("org.logdiff."))
        .filter(
            access ->
                access.getTarget().isAnnotatedWith(Deprecated.class)
                    || access.getTargetOwner().isAnnotatedWith(Deprecated.class))
        .map(JavaAccess::getDescription)
        .toList();
  }

  static final class Outdated {
    @SuppressWarnings("deprecation")
    int year(Date date) {
      return date.getYear();
    }
  }
}
