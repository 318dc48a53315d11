/** Decodes once what the records of Kafka's internal topics repeat millions of times. */
package org.logdiff.format.pattern;
