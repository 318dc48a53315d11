package org.logdiff.format.index;

import org.logdiff.format.BigEndian;

/** What differs between the entries of an offset index and those of a time index. */
interface EntryFormat<E> {
  EntryFormat<OffsetIndexEntry> OFFSET = new OfOffsets();
  EntryFormat<TimeIndexEntry> TIME = new OfTimes();

  int sizeBytes();

  E read(byte[] bytes, int at);

  /** Whether no field is negative. */
  boolean isValid(E entry);

  boolean ascends(E first, E second);

  /** See {@link OffsetIndex}. */
  final class OfOffsets implements EntryFormat<OffsetIndexEntry> {
    @Override
    public int sizeBytes() {
      return OffsetIndex.ENTRY_SIZE_BYTES;
    }

    @Override
    public OffsetIndexEntry read(byte[] bytes, int at) {
      return new OffsetIndexEntry(
          BigEndian.getInt(bytes, at + OffsetIndex.RELATIVE_OFFSET_POSITION),
          BigEndian.getInt(bytes, at + OffsetIndex.POSITION_POSITION));
    }

    @Override
    public boolean isValid(OffsetIndexEntry entry) {
      return entry.relativeOffset() >= 0 && entry.position() >= 0;
    }

    @Override
    public boolean ascends(OffsetIndexEntry first, OffsetIndexEntry second) {
      return first.relativeOffset() < second.relativeOffset()
          && first.position() < second.position();
    }
  }

  /** See {@link TimeIndex}. */
  final class OfTimes implements EntryFormat<TimeIndexEntry> {
    @Override
    public int sizeBytes() {
      return TimeIndex.ENTRY_SIZE_BYTES;
    }

    @Override
    public TimeIndexEntry read(byte[] bytes, int at) {
      return new TimeIndexEntry(
          BigEndian.getLong(bytes, at + TimeIndex.TIMESTAMP_POSITION),
          BigEndian.getInt(bytes, at + TimeIndex.RELATIVE_OFFSET_POSITION));
    }

    @Override
    public boolean isValid(TimeIndexEntry entry) {
      return entry.timestamp() >= 0 && entry.relativeOffset() >= 0;
    }

    @Override
    public boolean ascends(TimeIndexEntry first, TimeIndexEntry second) {
      return first.timestamp() < second.timestamp()
          && first.relativeOffset() <= second.relativeOffset();
    }
  }
}
