/** Random histories on real brokers, in which Kafka and its clients say what is true. */
package org.logdiff.brokers.campaign;
