/**
 * Says in which partition of {@code __consumer_offsets} a group is kept, and what it has committed.
 */
package org.logdiff.analysis.evidence.witness.group;
