package org.logdiff.cli.export;

import java.util.ArrayList;
import java.util.List;
import org.logdiff.cli.output.record.ByteBuilder;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;

/**
 * What {@code kcat -P} reads: any bytes between separators, and no headers. With {@code -Z} an
 * empty key or value is null, so one file cannot have both; the first record that needs either
 * decides. Source: {@code producer_run}, kcat 1.7.1.
 */
public final class KcatForm implements RecordForm {
  private static final Separator END = new Separator("<end>");

  private boolean hasNulls;
  private boolean hasEmpty;

  @Override
  public String append(RecordBatchHeader batch, RecordCursor record, ByteBuilder out) {
    byte[] array = record.array();
    if (record.hasHeaders()) {
      return "kcat cannot take a record's headers";
    }
    if (Separator.FIELD.isIn(array, record.keyAt(), record.keyLength())) {
      return "the key has the separator " + Separator.FIELD.text + " in it";
    }
    if (END.isIn(array, record.keyAt(), record.keyLength())
        || END.isIn(array, record.valueAt(), record.valueLength())) {
      return "the record has the separator " + END.text + " in it";
    }
    // What has no key separator is a value without a key, with and without -Z.
    boolean isValueAlone =
        !record.hasKey()
            && record.valueLength() > 0
            && !Separator.FIELD.isIn(array, record.valueAt(), record.valueLength());
    boolean needsNull = !isValueAlone && (!record.hasKey() || !record.hasValue());
    boolean needsEmpty = record.keyLength() == 0 || record.valueLength() == 0;
    if ((hasNulls || needsNull) && (hasEmpty || needsEmpty)) {
      return "kcat cannot take both null and empty keys or values from one file";
    }
    hasNulls |= needsNull;
    hasEmpty |= needsEmpty;
    if (!isValueAlone) {
      out.add(array, record.keyAt(), Math.max(0, record.keyLength())).add(Separator.FIELD.bytes);
    }
    out.add(array, record.valueAt(), Math.max(0, record.valueLength())).add(END.bytes).add('\n');
    return null;
  }

  @Override
  public List<String> readerSettings() {
    List<String> settings =
        new ArrayList<>(List.of("-K", Separator.FIELD.text, "-D", END.text + "\\n"));
    if (hasNulls) {
      settings.add("-Z");
    }
    return settings;
  }

  @Override
  public boolean dependsOnEarlierRecords() {
    return true;
  }
}
