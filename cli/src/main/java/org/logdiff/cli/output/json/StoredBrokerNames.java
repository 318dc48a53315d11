package org.logdiff.cli.output.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import java.io.IOException;
import java.util.Set;
import org.logdiff.analysis.replica.request.BrokerNames;

/**
 * Writes a value that is a broker's name as its stored name, on which users' scripts rely.
 * Sentences keep the name that the text report has.
 */
final class StoredBrokerNames extends JsonGeneratorDelegate {
  /** Fields that hold the users' own text, which may look like a name. */
  private static final Set<String> USERS_TEXT =
      Set.of("text", "group", "groups", "transactionalId", "commandLine", "directory");

  StoredBrokerNames(JsonGenerator generator) {
    super(generator, false);
  }

  @Override
  public void writeString(String text) throws IOException {
    super.writeString(text == null || isUsersText() ? text : BrokerNames.stored(text));
  }

  private boolean isUsersText() {
    JsonStreamContext context = getOutputContext();
    String field = (context.inArray() ? context.getParent() : context).getCurrentName();
    return field != null && USERS_TEXT.contains(field);
  }
}
