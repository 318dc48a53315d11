package org.logdiff.analysis;

import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.logdiff.analysis.model.Event;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.Write;

/**
 * Turns each transactional producer of a life into many that take the same steps, each with keys of
 * its own.
 */
final class ManyProducers {
  private static final int COPIES = 14;

  private ManyProducers() {}

  static boolean losesMarker(long seed) {
    return RealLife.of(seed).aftermath().truth().losses().stream()
        .anyMatch(loss -> loss.transaction().isPresent());
  }

  static RealLife in(long seed) {
    RealLife life = RealLife.of(seed);
    History history = life.history();
    Set<String> transactional =
        history.events().stream()
            .filter(Event.Begin.class::isInstance)
            .map(event -> ((Event.Begin) event).producer())
            .collect(Collectors.toSet());
    List<Event> events =
        history.events().stream()
            .flatMap(event ->
                IntStream.range(0, COPIES)
                    .mapToObj(copy ->
                        copyOf(
                            event,
                            name -> transactional.contains(name) ? name + (100 + copy) : name,
                            copy))
                    .distinct())
            .toList();
    try {
      return new RealLife(new History(history.config(), history.replicas(), events), seed);
    } catch (IllegalArgumentException | IllegalStateException e) {
      return life; // an event names an offset or a segment that is elsewhere now
    }
  }

  private static Event copyOf(Event event, UnaryOperator<String> name, int copy) {
    if (event instanceof Event.Append append) {
      return new Event.Append(
          name.apply(append.producer()),
          append.writes().stream()
              .map(write ->
                  new Write(write.key() == null ? null : write.key() + "x" + copy, write.value()))
              .toList(),
          append.codec());
    } else if (event instanceof Event.Begin step) {
      return new Event.Begin(name.apply(step.producer()));
    } else if (event instanceof Event.End step) {
      return new Event.End(name.apply(step.producer()), step.outcome());
    } else if (event instanceof Event.EndElsewhere step) {
      return new Event.EndElsewhere(name.apply(step.producer()), step.outcome());
    } else if (event instanceof Event.Fence step) {
      return new Event.Fence(name.apply(step.producer()));
    } else if (event instanceof Event.TimeOut step) {
      return new Event.TimeOut(name.apply(step.producer()));
    } else if (event instanceof Event.Init step) {
      return new Event.Init(name.apply(step.producer()));
    } else if (event instanceof Event.ExpireId step) {
      return new Event.ExpireId(name.apply(step.producer()));
    } else if (event instanceof Event.Speak step) {
      return new Event.Speak(name.apply(step.producer()), step.kind());
    }
    return event;
  }
}
