package org.logdiff.cli.key;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.command.compare.HeldReplicas;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.evidence.replica.slim.KeyHashing;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.analysis.evidence.replica.slim.SlimCopy;
import org.logdiff.analysis.inspect.KeyFilter;
import org.logdiff.cli.key.history.KeySearch;
import org.logdiff.cli.output.decode.NumberKeys;
import org.logdiff.cli.output.key.KeyArgument;
import org.logdiff.cli.output.key.Salt;
import org.logdiff.format.Bytes;
import org.logdiff.format.disk.EvidenceView;

/**
 * Finds a typed key in slim copies whose keys are hashed with a secret.
 *
 * @param secretChecks of the selected replicas that have such keys
 */
record HashedKeys(Set<String> secretChecks, String typed, Optional<KeyHashing> hashing) {
  static HashedKeys in(
      EvidenceView view,
      List<List<Path>> brokers,
      PartitionSelection selection,
      BrokerNames names,
      String typed,
      Optional<Salt> secret) {
    return new HashedKeys(
        HeldReplicas.of(view, brokers, names).replicas().stream()
            .filter(replica -> selection.takes(replica.partition()))
            .flatMap(replica -> SlimCopies.of(view).holding(replica.directory()).stream())
            .filter(SlimCopy::isRedacted)
            .map(copy -> copy.manifest().secretCheck())
            .collect(Collectors.toSet()),
        typed,
        secret.map(each -> new KeyHashing(each.hash())));
  }

  /** The filter also finds the hashes of the typed key. */
  KeyFilter addedTo(KeyFilter filter) {
    if (secretChecks.isEmpty() || !hasSecret()) {
      return filter;
    }
    List<Bytes> hashes =
        spellings().stream()
            .map(key -> Bytes.copyOf(hashing.orElseThrow().of(key.toArray())))
            .toList();
    return KeyFilter.of(key ->
        hashes.contains(key) || isTypedHash(key) || filter.matches(key.toArray(), 0, key.length()));
  }

  /** A search that cannot have found the key must not say that the key has no record. */
  Optional<String> refusalFor(KeySearch found) {
    if (secretChecks.isEmpty()
        || (hasSecret() && (!spellings().isEmpty() || typed.startsWith(Salt.PREFIX)))) {
      return Optional.empty();
    }
    // A report on these copies names a key by its stored bytes, which need no secret.
    if (KeyArgument.text(typed).isEmpty() && !found.histories().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "the keys in these slim copies are hashed"
            + (hashing.isEmpty()
                ? "; add --secret FILE, with the file that collect --redact was given"
                : !hasSecret()
                    ? " with another secret; give the file that collect --redact was given"
                    : ", so only a whole key can be found; give it as text, or as 0x and hex digits"));
  }

  private boolean hasSecret() {
    return hashing.filter(each -> secretChecks.equals(Set.of(each.secretCheck()))).isPresent();
  }

  /** The stored hash is the beginning of the one that a redacted report prints. */
  private boolean isTypedHash(Bytes key) {
    String stored = Salt.PREFIX + HexFormat.of().formatHex(key.toArray());
    String digits = typed.replace("...", "");
    return typed.startsWith(Salt.PREFIX)
        && key.length() > 0
        && (stored.startsWith(digits) || digits.startsWith(stored));
  }

  /** The bytes that the typed key can stand for; none for a pattern or a digest. */
  private List<Bytes> spellings() {
    List<Bytes> all = new ArrayList<>(NumberKeys.of(typed));
    KeyArgument.text(typed).ifPresent(all::add);
    if (typed.startsWith("0x")) {
      all.add(Bytes.copyOf(HexFormat.of().parseHex(typed.substring(2))));
    }
    return all;
  }
}
