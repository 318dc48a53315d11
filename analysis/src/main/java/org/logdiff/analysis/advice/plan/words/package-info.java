/**
 * The only place with advice in English, with Kafka's commands, and with quoting for a shell. The
 * planner decides what a step contains: a part that depends on the evidence needs a {@code
 * Provision}.
 */
package org.logdiff.analysis.advice.plan.words;
