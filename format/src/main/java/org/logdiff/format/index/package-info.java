/** Reads and searches the offset, time and transaction indexes of a segment. */
package org.logdiff.format.index;
