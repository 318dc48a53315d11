/** Counts logdiff's false alarms on a healthy cluster that is running. */
package org.logdiff.brokers.campaign.healthy;
