/** What losses mean to those who load a topic: Kafka's coordinators, Streams and Connect. */
package org.logdiff.analysis.diagnosis.compare.impact;
