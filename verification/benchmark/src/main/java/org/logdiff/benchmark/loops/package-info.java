/** The inner loops, by JMH: {@code tools/benchmark --loops}. */
package org.logdiff.benchmark.loops;
