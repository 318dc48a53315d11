package org.logdiff.analysis.rescue;

import org.logdiff.analysis.check.account.Entry;

/**
 * Offsets that the account of a partition shows, and that an export or a salvage has left out
 * although no damage is in the way.
 *
 * @param isIntended whether it is proven that they need not be there
 */
public record Omission(Entry entry, boolean isIntended) {}
