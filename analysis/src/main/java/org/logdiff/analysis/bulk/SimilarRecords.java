package org.logdiff.analysis.bulk;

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
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.logdiff.format.Bytes;

/**
 * Stores records that resemble a model, each as its differences from that model. The bytes are read
 * only by this object, so they are no file format, and a new component needs no change here. A long
 * list is decoded only when it is read, so a record whose proof nobody asks for is quick to get,
 * and small.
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
    Supplier<byte[]> bytes = new WeaklyKept<>(() -> scratch.get(address));
    return type.cast(read(model, new Block(bytes.get()), bytes));
  }

  private void write(Object value, Model like, Block out) {
    if (Objects.equals(value, like.value)) {
      tag(Tag.AS_MODEL, out);
    } else if (value instanceof Long number) {
      tag(Tag.LONG, out).putLong(number);
    } else if (value instanceof Integer number) {
      tag(Tag.INT, out).putLong(number);
    } else if (value instanceof String text) {
      tag(Tag.TEXT, out).putText(text);
    } else if (value instanceof Bytes bytes) {
      tag(Tag.BYTES, out).putBytes(bytes);
    } else if (value instanceof Optional<?> optional) {
      write(optional.orElse(null), like.part(0), tag(Tag.OPTIONAL, out));
    } else if (value instanceof OptionalLong optional && optional.isPresent()) {
      tag(Tag.OPTIONAL_LONG, out).putLong(optional.getAsLong());
    } else if (value instanceof List<?> list) {
      int start = tag(Tag.LIST, out).putLong(list.size()).beginSection();
      for (int i = 0; i < list.size(); i++) {
        write(list.get(i), like.part(i), out);
      }
      out.endSection(start);
    } else if (value instanceof Record) {
      int index = indexOf(value.getClass(), SimilarRecords::layoutOf);
      tag(Tag.RECORD, out).putLong(index);
      List<Method> accessors = ((Layout) constants.get(index)).accessors();
      for (int i = 0; i < accessors.size(); i++) {
        write(component(value, accessors.get(i)), like.part(i), out);
      }
    } else {
      tag(Tag.CONSTANT, out).putLong(indexOf(value, same -> same));
    }
  }

  /**
   * @param source of the block's bytes; null to decode all lists at once
   */
  private Object read(Model like, Block in, Supplier<byte[]> source) {
    return switch (TAGS.get(in.getInt())) {
      case AS_MODEL -> like.value;
      case LONG -> Long.valueOf(in.getLong());
      case INT -> Integer.valueOf(in.getInt());
      case TEXT -> in.getText();
      case BYTES -> in.getBytes();
      case OPTIONAL -> Optional.ofNullable(read(like.part(0), in, source));
      case OPTIONAL_LONG -> OptionalLong.of(in.getLong());
      case LIST -> readList(like, in, source);
      case RECORD -> readRecord(like, in, source);
      case CONSTANT -> constants.get(in.getInt());
    };
  }

  private List<Object> readList(Model like, Block in, Supplier<byte[]> source) {
    int size = in.getInt();
    int sizeBytes = in.getSectionBytes();
    int start = in.sizeBytes();
    if (source == null || sizeBytes <= SHORT_LIST_BYTES) {
      return readElements(size, like, in);
    }
    in.skip(sizeBytes);
    return LazyList.readTogether(
        size, () -> readElements(size, like, new Block(source.get()).skip(start)));
  }

  private List<Object> readElements(int size, Model like, Block in) {
    Object[] elements = new Object[size];
    Arrays.setAll(elements, i -> read(like.part(i), in, null));
    return Collections.unmodifiableList(Arrays.asList(elements));
  }

  private Object readRecord(Model like, Block in, Supplier<byte[]> source) {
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
