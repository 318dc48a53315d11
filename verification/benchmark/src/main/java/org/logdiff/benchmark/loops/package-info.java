/** The inner loops, by JMH: {@code bin/benchmark --loops}. */
package org.logdiff.benchmark.loops;
