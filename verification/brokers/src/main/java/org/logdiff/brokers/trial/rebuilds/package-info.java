/**
 * The trial of repairs whose cluster changes after the plan was made, or while it is carried out.
 */
package org.logdiff.brokers.trial.rebuilds;
