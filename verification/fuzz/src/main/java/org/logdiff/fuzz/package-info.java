/**
 * Targets for Jazzer, one class each; {@code tools/fuzz} runs them. A target fails by an unchecked
 * exception, by running out of memory or time, or by breaking the law in its Javadoc.
 */
package org.logdiff.fuzz;
