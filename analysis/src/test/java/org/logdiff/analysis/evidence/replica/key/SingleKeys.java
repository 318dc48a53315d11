package org.logdiff.analysis.evidence.replica.key;

import java.util.function.Consumer;

/** Changes one key of a table at once. The program collects its changes in {@link KeyUpdates}. */
final class SingleKeys {
  private SingleKeys() {}

  static void add(KeyTable table, KeyHash hash) {
    locked(table, hash, stripe -> stripe.add(hash.high(), hash.low()));
  }

  static void raise(KeyTable table, KeyHash hash, long stateMask, long state) {
    locked(table, hash, stripe -> stripe.raise(hash.high(), hash.low(), stateMask, state));
  }

  private static void locked(KeyTable table, KeyHash hash, Consumer<KeyStripe> change) {
    KeyStripe stripe = table.stripe(table.stripeOf(hash.high()));
    stripe.lock().lock();
    try {
      change.accept(stripe);
    } finally {
      stripe.lock().unlock();
    }
  }
}
