package org.logdiff.analysis.evidence.bulk;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.logdiff.format.Bytes;

/**
 * Stores records that resemble a model, each as its differences from that model. The bytes are read
 * only by this object, so they are no file format, and a new component needs no change here. A long
 * list is decoded only when it is read, so a record whose proof nobody asks for is quick to get,
 * and small. If such a list is stored again, only its place is written.
 */
public final class SimilarRecords<T extends Record> {
  private enum Tag {
    AS_MODEL,
    LONG,
    INT,
    TEXT,
    BYTES,
    OPTIONAL,
    OPTIONAL_LONG,
    LIST,
    STORED_LIST,
    RECORD,
    CONSTANT
  }

  private static final Object[] NO_ARGUMENTS = {};
  private static final int SHORT_LIST_BYTES = 64;
  private static final List<Tag> TAGS = List.of(Tag.values());

  private record Layout(Constructor<?> constructor, List<Method> accessors) {
    Layout {
      // All are public. This only saves the check of the caller, which costs more than the call.
      constructor.trySetAccessible();
      accessors.forEach(Method::trySetAccessible);
    }
  }

  private static final ClassValue<Layout> LAYOUTS =
      new ClassValue<>() {
        @Override
        protected Layout computeValue(Class<?> type) {
          List<RecordComponent> components = List.of(type.getRecordComponents());
          try {
            return new Layout(
                type.getConstructor(
                    components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new)),
                components.stream().map(RecordComponent::getAccessor).toList());
          } catch (NoSuchMethodException e) {
            throw new IllegalStateException(type + " is not public", e);
          }
        }
      };

  /** A part of the model. It is taken apart only once, because reflection is slow. */
  private static final class Model {
    private static final Model NONE = new Model(null);

    /** The model's lists can be too long for the heap. */
    private static final int MOST_ELEMENTS = 256;

    private final Object value;
    private volatile Model[] parts;

    Model(Object value) {
      this.value = value;
    }

    /** A component or an element. The last element is also the model of any further ones. */
    Model part(int index) {
      if (parts == null) {
        parts = partsOfValue().map(Model::new).toArray(Model[]::new);
      }
      return parts.length == 0 ? NONE : parts[Math.min(index, parts.length - 1)];
    }

    private Stream<?> partsOfValue() {
      if (value instanceof Optional<?> optional) {
        return optional.stream();
      }
      if (value instanceof List<?> list) {
        return list.stream().limit(MOST_ELEMENTS);
      }
      return value instanceof Record
          ? LAYOUTS.get(value.getClass()).accessors().stream()
              .map(accessor -> component(value, accessor))
          : Stream.empty();
    }
  }

  /** The bytes of one record, which are read again if a garbage collection has taken them. */
  private record Source(SimilarRecords<?> store, long address, Supplier<byte[]> bytes) {}

  /** A long list within a stored record. Its elements are decoded together. */
  private static final class StoredList implements IntFunction<Object> {
    private final Source source;
    private final Model like;
    private final int start;
    private final int size;
    private volatile Supplier<List<Object>> decoded;

    StoredList(Source source, Model like, int start, int size) {
      this.source = source;
      this.like = like;
      this.start = start;
      this.size = size;
    }

    @Override
    public Object apply(int index) {
      if (decoded == null) {
        decoded =
            new WeaklyKept<>(() ->
                source.store.readElements(size, like, new Block(source.bytes.get()).skip(start)));
      }
      return decoded.get().get(index);
    }
  }

  private final Scratch scratch;
  private final Class<T> type;
  private final Model model;

  /** Values of which there are few, such as enum constants, layouts and the paths of segments. */
  private final List<Object> constants = new ArrayList<>();

  private final Map<Object, Integer> indexes = new HashMap<>();

  public SimilarRecords(Scratch scratch, Class<T> type, T model) {
    this.scratch = scratch;
    this.type = type;
    this.model = new Model(model);
  }

  /** Returns the record's address. No other thread may use this object meanwhile. */
  public long put(T record) {
    Block out = new Block();
    write(record, model, out);
    return scratch.put(out.drain());
  }

  public T get(long address) {
    Source source = sourceAt(address);
    return type.cast(read(model, new Block(source.bytes.get()), source));
  }

  private Source sourceAt(long address) {
    return new Source(this, address, new WeaklyKept<>(() -> scratch.get(address)));
  }

  private void write(Object value, Model like, Block out) {
    if (value instanceof LazyList<?> list && list.elements() instanceof StoredList stored) {
      writePlace(stored, tag(Tag.STORED_LIST, out));
    } else if (Objects.equals(value, like.value)) {
      tag(Tag.AS_MODEL, out);
    } else {
      writeByType(value, like, out);
    }
  }

  private void writeByType(Object value, Model like, Block out) {
    switch (value) {
      case Long number -> tag(Tag.LONG, out).putLong(number);
      case Integer number -> tag(Tag.INT, out).putLong(number);
      case String text -> tag(Tag.TEXT, out).putText(text);
      case Bytes bytes -> tag(Tag.BYTES, out).putBytes(bytes);
      case Optional<?> optional ->
          write(optional.orElse(null), like.part(0), tag(Tag.OPTIONAL, out));
      case OptionalLong optional when optional.isPresent() ->
          tag(Tag.OPTIONAL_LONG, out).putLong(optional.getAsLong());
      case List<?> list -> {
        int start = tag(Tag.LIST, out).putLong(list.size()).beginSection();
        for (int i = 0; i < list.size(); i++) {
          write(list.get(i), like.part(i), out);
        }
        out.endSection(start);
      }
      case Record _ -> {
        int index = indexOf(value.getClass(), SimilarRecords::layoutOf);
        tag(Tag.RECORD, out).putLong(index);
        List<Method> accessors = ((Layout) constants.get(index)).accessors();
        for (int i = 0; i < accessors.size(); i++) {
          write(component(value, accessors.get(i)), like.part(i), out);
        }
      }
      case null, default -> tag(Tag.CONSTANT, out).putLong(indexOf(value, same -> same));
    }
  }

  /**
   * @param source of the block's bytes; null to decode all lists at once
   */
  private Object read(Model like, Block in, Source source) {
    return switch (TAGS.get(in.getInt())) {
      case AS_MODEL -> like.value;
      case LONG -> Long.valueOf(in.getLong());
      case INT -> Integer.valueOf(in.getInt());
      case TEXT -> in.getText();
      case BYTES -> in.getBytes();
      case OPTIONAL -> Optional.ofNullable(read(like.part(0), in, source));
      case OPTIONAL_LONG -> OptionalLong.of(in.getLong());
      case LIST -> readList(like, in, source);
      case STORED_LIST -> readPlace(in);
      case RECORD -> readRecord(like, in, source);
      case CONSTANT -> constants.get(in.getInt());
    };
  }

  private List<Object> readList(Model like, Block in, Source source) {
    int size = in.getInt();
    int sizeBytes = in.getSectionBytes();
    int start = in.sizeBytes();
    if (source == null || sizeBytes <= SHORT_LIST_BYTES) {
      return readElements(size, like, in);
    }
    in.skip(sizeBytes);
    return LazyList.of(size, new StoredList(source, like, start, size));
  }

  private void writePlace(StoredList list, Block out) {
    out.putLong(indexOf(list.source.store, same -> same))
        .putLong(list.source.address)
        .putLong(indexOf(list.like, same -> same))
        .putLong(list.start)
        .putLong(list.size);
  }

  private List<Object> readPlace(Block in) {
    Source source = ((SimilarRecords<?>) constants.get(in.getInt())).sourceAt(in.getLong());
    StoredList list =
        new StoredList(source, (Model) constants.get(in.getInt()), in.getInt(), in.getInt());
    return LazyList.of(list.size, list);
  }

  private List<Object> readElements(int size, Model like, Block in) {
    Object[] elements = new Object[size];
    for (int i = 0; i < size; i++) {
      elements[i] = read(like.part(i), in, null);
    }
    return Collections.unmodifiableList(Arrays.asList(elements));
  }

  private Object readRecord(Model like, Block in, Source source) {
    Layout layout = (Layout) constants.get(in.getInt());
    Object[] components = new Object[layout.accessors().size()];
    for (int i = 0; i < components.length; i++) {
      components[i] = read(like.part(i), in, source);
    }
    try {
      return layout.constructor().newInstance(components);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot call " + layout.constructor(), e);
    }
  }

  private static Block tag(Tag tag, Block out) {
    return out.putLong(tag.ordinal());
  }

  private <K> int indexOf(K key, Function<K, Object> constant) {
    Integer index = indexes.get(key);
    if (index == null) {
      index = constants.size();
      constants.add(constant.apply(key));
      indexes.put(key, index);
    }
    return index;
  }

  private static Layout layoutOf(Class<?> type) {
    return LAYOUTS.get(type);
  }

  private static Object component(Object value, Method accessor) {
    try {
      return accessor.invoke(value, NO_ARGUMENTS);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot call " + accessor, e);
    }
  }
}
