/** Decodes the records of Kafka's internal topics that the analysis needs, into typed records. */
package org.logdiff.format.internal;
