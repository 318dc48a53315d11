/**
 * The one way to write a size, a duration, a count, a time, a list of names or a word for the
 * shell. Every layer writes sentences, so this package uses no other one.
 *
 * <p>These forms are for people: {@code Figures.bytes(3900)} is "3.8 KiB". No stored format and no
 * fingerprint may depend on them.
 */
package org.logdiff.analysis.evidence.words;
