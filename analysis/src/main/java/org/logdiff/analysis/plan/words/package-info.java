/** The only place with advice in English, with Kafka's commands, and with quoting for a shell. */
package org.logdiff.analysis.plan.words;
