package org.logdiff.format.disk;

import org.logdiff.format.Internal;

/**
 * The owner and the permissions of a file.
 *
 * @param mode the nine permission bits, as in {@code chmod}
 */
@Internal
public record FileAccess(int userId, int groupId, int mode) {}
